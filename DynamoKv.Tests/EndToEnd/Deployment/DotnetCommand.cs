using System.Diagnostics;

namespace DynamoKv.Tests.Deployment;

/// <summary>Runs a command of the .NET SDK in the repository's root folder.</summary>
internal static class DotnetCommand
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(30);

    public static async Task<(int ExitCode, string Output)> RunAsync(
        ProcessPriorityClass? priority, params string[] arguments)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        using var process = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            WorkingDirectory = Repository.Root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        if (priority is not null)
        {
            process.PriorityClass = priority.Value;
        }

        var output = process.StandardOutput.ReadToEndAsync(timeout.Token);
        var errors = process.StandardError.ReadToEndAsync(timeout.Token);
        await process.WaitForExitAsync(timeout.Token);
        return (process.ExitCode, await output + await errors);
    }
}
