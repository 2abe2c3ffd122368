// Tests merging incomplete shards and running a single sweep cell.
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Run;

public sealed class MissingRunDetectorTests : IDisposable
{
    private readonly RunCommandWorkspace _folder = new();

    public void Dispose() => _folder.Dispose();

    [Slow]
    [Fact]
    public async Task Merge_reports_missing_and_incomplete_shards()
    {
        var scenario = _folder.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);
        await RunCommandWorkspace.RunAsync(scenario, "--out", _folder.GetPath("one"), "--shard", "1/3");
        await RunCommandWorkspace.RunAsync(scenario, "--out", _folder.GetPath("two"), "--shard", "2/3");
        var lines = File.ReadAllLines(_folder.GetPath("two/results.jsonl"));
        File.WriteAllText(_folder.GetPath("two/results.jsonl"), lines[0] + "\n"); // Simulates a killed process.

        var (code, output) = await RunCommandWorkspace.MergeWithOutputAsync(
            _folder.GetPath("one"), _folder.GetPath("two"), "--out", _folder.GetPath("joined"));

        Assert.Equal(ExitCodes.Inconclusive, code);
        Assert.Collection(
            output.TrimEnd().Split('\n')[^5..^3],
            line => Assert.Matches("^Shard 2 of 3 .* 1 of 2 runs.*--resume", line),
            line => Assert.Matches(@"^Shard 3 of 3 .*\(2 runs\).*--shard 3/3", line));
    }

    [Theory]
    [InlineData("r = 2")]
    [SlowData("r=2")]
    public async Task Cell_option_runs_a_single_sweep_cell(string name)
    {
        var scenario = _folder.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);
        string[] arguments = [scenario, "--out", _folder.GetPath("one"), "--cell", name, "--seed", "4", "--repeat", "2"];
        Assert.Equal(0, (await RunCommandWorkspace.RunAsync(arguments)).Code);

        var rows = File.ReadLines(_folder.GetPath("one/results.csv")).Skip(1).Select(line => line.Split(','));
        Assert.Equal([("r = 2", "4"), ("r = 2", "5")], rows.Select(row => (row[1], row[2])));
        Assert.Equal(0, await RunCommandWorkspace.MergeAsync(_folder.GetPath("one"), "--out", _folder.GetPath("joined")));
    }

    [Fact]
    public async Task Unknown_cell_is_rejected_with_a_list_of_valid_cells()
    {
        var scenario = _folder.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);
        var error = await Assert.ThrowsAsync<SettingException>(() => RunCommandWorkspace.RunAsync(scenario, "--cell", "r = 3"));
        Assert.Matches("'r = 3'.* r = 1; r = 2", error.Message);
    }
}
