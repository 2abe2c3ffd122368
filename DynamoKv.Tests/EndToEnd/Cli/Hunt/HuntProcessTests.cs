using System.Diagnostics;
using System.Runtime.InteropServices;
using DynamoKv.Tests.Cli.Run;
using DynamoKv.Web.Cli;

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
        using var process = StartHunt(workspace);
        try
        {
            // The line after the first one proves that a run has completed, however slow the machine is.
            await process.StandardError.ReadLineAsync(Cancellation);
            Assert.Matches("^Searching: .* left", await process.StandardError.ReadLineAsync(Cancellation));

            Assert.True(process.Signal(PosixSignal.SIGTERM));
            var output = await process.StandardOutput.ReadToEndAsync(Cancellation);
            await process.WaitForExitAsync(Cancellation);

            Assert.Equal(0, process.ExitCode);
            Assert.StartsWith("The hunt was stopped after ", output, StringComparison.Ordinal);
            Assert.Empty(Directory.GetFiles(workspace.GetPath(""), "dotnet-diagnostic-*"));
        }
        finally
        {
            process.Kill();
        }
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("DOTNET_gcConcurrent", false)]
    public async Task The_process_gets_the_settings_for_simulations_unless_the_user_tunes_the_runtime(
        string? variable, bool expected)
    {
        Requires.Linux("the /proc file system");
        using var workspace = new RunCommandWorkspace();
        using var process = StartHunt(workspace, variable);
        try
        {
            Assert.NotNull(await process.StandardError.ReadLineAsync(Cancellation));

            var environment = await File.ReadAllTextAsync($"/proc/{process.Id}/environ", Cancellation);

            Assert.Equal(expected, environment.Split('\0').Contains("DOTNET_TieredPGO=0"));
        }
        finally
        {
            process.Kill();
            await process.WaitForExitAsync(Cancellation);
        }
    }

    // Starts the hunt as a user does, without the runtime settings of the tests.
    private static Process StartHunt(RunCommandWorkspace workspace, string? enabledVariable = null)
    {
        var input = workspace.WriteScenario("small ü.yaml", HuntCommandTests.Scenario);
        var program = Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll");
        string[] arguments = [program, "hunt", input, "--assert", "kept", "--for", "1h", "--out", workspace.GetPath("out")];
        var start = new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment["TMPDIR"] = workspace.GetPath("");
        foreach (var name in start.Environment.Keys.Where(SimulationRuntime.IsRuntimeVariable).ToList())
        {
            start.Environment.Remove(name);
        }

        if (enabledVariable is not null)
        {
            start.Environment[enabledVariable] = "1";
        }

        return Process.Start(start)!;
    }
}
