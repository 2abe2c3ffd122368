using System.Diagnostics;

namespace ClientCheck;

/// <summary>Runs the installed put, get, keys and delete commands with the addresses of all nodes.</summary>
internal sealed class CommandLineCheck(string tool, Uri[] nodes)
{
    private const string Value = "milk, 50% off";

    /// <summary>The exit codes for an unreachable cluster and an unknown outcome.</summary>
    private static readonly int[] TimeoutExitCodes = [3, 5];

    private readonly string _urls = string.Join(',', nodes.Select(node => node.OriginalString));

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        // A request can time out on an overloaded machine. The write may still be applied, so a retry uses a new key.
        var attempt = 0;
        await Poll.UntilNoProblemAsync(
            () => TryCommandsAsync($"cli-{++attempt}/", cancellationToken), cancellationToken);
        Console.WriteLine($"The put, get, keys and delete commands passed on attempt {attempt}.");
    }

    private async Task<string?> TryCommandsAsync(string prefix, CancellationToken cancellationToken)
    {
        var key = $"{prefix}cart";
        return await ExpectAsync(["put", key, Value], 0, null, cancellationToken)
            ?? await ExpectAsync(["get", key], 0, Value, cancellationToken)
            ?? await ExpectAsync(["keys", "--prefix", prefix], 0, key + Environment.NewLine, cancellationToken)
            ?? await ExpectAsync(["delete", key], 0, null, cancellationToken)
            ?? await ExpectAsync(["get", key], 1, "", cancellationToken);
    }

    /// <summary>Returns null for the expected result, describes a timeout, and throws for any other result.</summary>
    private async Task<string?> ExpectAsync(
        string[] arguments, int exitCode, string? expectedOutput, CancellationToken cancellationToken)
    {
        using var process = Process.Start(new ProcessStartInfo(tool, [.. arguments, "--url", _urls])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(cancellationToken);
            var error = process.StandardError.ReadToEndAsync(cancellationToken);
            await process.WaitForExitAsync(cancellationToken).WaitAsync(Poll.Deadline, cancellationToken);
            if (process.ExitCode == exitCode && (expectedOutput is null || expectedOutput == await output))
            {
                return null;
            }

            var problem = $"'dynamokv {string.Join(' ', arguments)}' exited with code {process.ExitCode} and printed "
                + $"'{await output}'. Expected code {exitCode} and '{expectedOutput ?? "any output"}'. {await error}";
            return TimeoutExitCodes.Contains(process.ExitCode) ? problem : throw new CheckFailedException(problem);
        }
        finally
        {
            process.Kill();
        }
    }
}
