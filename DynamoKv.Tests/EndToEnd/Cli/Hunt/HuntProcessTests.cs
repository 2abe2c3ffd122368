using System.Diagnostics;
using DynamoKv.Tests.Cli.Run;

namespace DynamoKv.Tests.Cli.Hunt;

/// <summary>Tests the 'hunt' command as a process.</summary>
public sealed class HuntProcessTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    // SIGINT has the same handler, but a test that runs as a background job passes it on as ignored.
    [Fact]
    public async Task A_signal_stops_the_hunt_and_keeps_its_result()
    {
        Requires.Signals();
        using var workspace = new RunCommandWorkspace();
        var input = workspace.WriteScenario("small.yaml", HuntCommandTests.Scenario);
        var program = Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll");
        string[] arguments = [program, "hunt", input, "--assert", "kept", "--for", "1h", "--out", workspace.GetPath("out")];
        using var process = Process.Start(
            new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        try
        {
            // The line after the first one proves that a run has completed, however slow the machine is.
            await process.StandardError.ReadLineAsync(Cancellation);
            Assert.Matches("^Searching: .* left", await process.StandardError.ReadLineAsync(Cancellation));

            using var kill = Process.Start("kill", ["-TERM", $"{process.Id}"]);
            var output = await process.StandardOutput.ReadToEndAsync(Cancellation);
            await process.WaitForExitAsync(Cancellation);

            Assert.Equal(0, process.ExitCode);
            Assert.StartsWith("The hunt was stopped after ", output, StringComparison.Ordinal);
        }
        finally
        {
            process.Kill();
        }
    }
}
