// Tests the exit codes and output of the "run" and "bench" commands as real processes.
using System.Diagnostics;

namespace DynamoKv.Tests.Cli.Run;

public sealed class RunProcessTests : IDisposable
{
    private readonly RunCommandWorkspace _workspace = new();

    public void Dispose() => _workspace.Dispose();

    [Fact]
    public async Task Run_command_exits_with_0_on_success_and_2_on_invalid_input()
    {
        var scenario = _workspace.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);

        var (code, output, _) = await RunAsync("run", scenario, "--out", _workspace.GetPath("out"));
        Assert.Equal(0, code);
        Assert.Contains("small-sweep: r = 2", output, StringComparison.Ordinal);

        var (badScenarioCode, _, errors) = await RunAsync("run", _workspace.WriteScenario("bad.yaml", "dynamokv: 1\nname: x\nfautls: []\n"));
        Assert.Equal(2, badScenarioCode);
        Assert.Matches("line 3, column 1: .*'fautls'.*Did you mean 'faults'", errors);

        var belowFile = Path.Combine(scenario, "out");
        var (badFolderCode, _, folderErrors) = await RunAsync("run", scenario, "--out", belowFile);
        Assert.Equal(2, badFolderCode);
        Assert.Contains($"Cannot write to the folder '{belowFile}'", folderErrors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Relative_paths_resolve_against_the_working_directory()
    {
        _workspace.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);
        var build = AppContext.BaseDirectory.Contains("/Release/", StringComparison.Ordinal) ? "Release" : "Debug";
        string[] arguments = ["run", "--no-build", "-c", build, "--project", Repository.GetPath("DynamoKv.Web"), "--", "run", "sweep.yaml", "--out", "out"];

        var (code, _, errors) = await RunDotnetAsync(arguments, _workspace.GetPath("."));

        Assert.Equal((0, true), (code, Directory.Exists(_workspace.GetPath("out"))));
        Assert.DoesNotContain("does not exist", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Bench_command_prints_machine_details_and_simulator_throughput()
    {
        var (code, output, _) = await RunAsync("bench", "--quick");

        Assert.Equal(0, code);
        Assert.Matches(@"\d+ cores; \.NET", output);
        Assert.Matches(@"Events .*: +[\d,]+ per second", output);
        Assert.Matches(@"quorum writes .*: +[\d,]+ per second", output);
        Assert.Matches(@"and checks\): +\d+\.\d\d s", output);
        Assert.Matches(@"all cores.* one core: +\d+\.\d\d times as fast", output);
    }

    private static Task<(int Code, string Output, string Errors)> RunAsync(params string[] arguments) =>
        RunDotnetAsync([Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll"), .. arguments], folder: "");

    private static async Task<(int Code, string Output, string Errors)> RunDotnetAsync(string[] arguments, string folder)
    {
        var start = new ProcessStartInfo("dotnet") { RedirectStandardOutput = true, RedirectStandardError = true, WorkingDirectory = folder };
        foreach (var argument in arguments)
        {
            start.ArgumentList.Add(argument);
        }

        using var process = Process.Start(start)!;
        var errors = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return (process.ExitCode, output, await errors);
    }
}
