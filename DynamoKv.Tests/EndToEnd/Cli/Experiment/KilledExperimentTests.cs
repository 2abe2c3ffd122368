// Tests that a sweep resumes correctly after its process is killed.
using System.Diagnostics;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Cli.Experiment;

public sealed class KilledExperimentTests
{
    private const string SweepScenario = """
        dynamokv: 1
        name: killed
        summary: "Many small runs."
        until: 4s
        settle: 1s
        workload: { clients: 4, rate: { open: 100/s }, keys: { count: 20 } }
        faults: [ { id: down, at: 1s, for: 1s, crash: { node: C } } ]
        assert: [ { id: a1, kind: no_lost_acked_writes } ]
        repeat: 60
        sweep: { cluster.quorum.r: [1, 2] }
        """;

    [Fact]
    public async Task Killed_sweep_resumes_and_produces_byte_identical_results()
    {
        using var folder = new TemporaryFolder();
        var (file, killed, uninterrupted) = (Path.Combine(folder.Path, "killed.yaml"), Path.Combine(folder.Path, "killed"), Path.Combine(folder.Path, "whole"));
        File.WriteAllText(file, SweepScenario);
        var parts = Path.Combine(killed, "killed.parts.jsonl");

        using (var process = StartExperimentProcess(file, killed))
        {
            await Eventually.AssertAsync(
                () => Task.FromResult(CountLines(parts) >= 3 || process.HasExited), "three runs have finished");
            process.Kill(); // No shutdown handler runs and no buffer is flushed.
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);
            Assert.NotEqual(0, process.ExitCode);
        }

        Assert.InRange(CountLines(parts), 3, 119);
        Assert.False(File.Exists(Path.Combine(killed, "killed.json")));
        Assert.Equal(0, await RunAsync(file, killed));
        Assert.Equal(0, await RunAsync(file, uninterrupted));

        string[] names = [.. Directory.EnumerateFiles(uninterrupted).Select(path => Path.GetFileName(path))
            .Where(name => !name.EndsWith(".jsonl", StringComparison.Ordinal) && name != "manifest.json").Order(StringComparer.Ordinal)];
        Assert.Contains("killed.json", names);
        Assert.True(names.Length >= 5, string.Join(", ", names));
        Assert.All(names, name => Assert.Equal(File.ReadAllBytes(Path.Combine(uninterrupted, name)), File.ReadAllBytes(Path.Combine(killed, name))));
    }

    private static int CountLines(string path)
    {
        try
        {
            return File.Exists(path) ? File.ReadLines(path).Count() : 0;
        }
        catch (IOException)
        {
            return 0; // The child process is still writing the file.
        }
    }

    private static Process StartExperimentProcess(string file, string folder)
    {
        var start = new ProcessStartInfo("dotnet") { RedirectStandardOutput = true, RedirectStandardError = true };
        foreach (var argument in new[] { Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll"), "experiment", file, "--out", folder, "--parallel", "1" })
        {
            start.ArgumentList.Add(argument);
        }

        var process = Process.Start(start)!;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }

    private static Task<int> RunAsync(string file, string folder) =>
        CliRunner.RunAsync(["experiment", file, "--out", folder], TextWriter.Null, TextWriter.Null);
}
