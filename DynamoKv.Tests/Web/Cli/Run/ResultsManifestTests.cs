// Tests the manifest, which records how to reproduce a set of results.
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Run;

namespace DynamoKv.Tests.Cli.Run;

public sealed class ResultsManifestTests : IDisposable
{
    private readonly RunCommandWorkspace _workspace = new();

    public void Dispose() => _workspace.Dispose();

    [Fact]
    public async Task Manifest_records_the_version_command_seeds_and_machine()
    {
        var scenario = _workspace.WriteScenario("my sweep.yaml", RunCommandWorkspace.SweepScenario);
        await RunCommandWorkspace.RunAsync(scenario, "--repeat", "2", "--out", _workspace.GetPath("out"));
        var manifest = ReadManifest("out");

        Assert.Equal(DynamoKvCommand.VersionAndCommit, $"DynamoKv {manifest["version"]}\ncommit {manifest["commit"]}");
        Assert.Equal($"dynamokv run '{scenario}' --repeat 2 --out {_workspace.GetPath("out")}", (string?)manifest["command"]);
        var scenarioEntry = Assert.Single(manifest["scenarios"]!.AsArray())!;
        Assert.Equal(("small-sweep", 3, 4), ((string?)scenarioEntry["name"], (int)scenarioEntry["first_seed"]!, (int)scenarioEntry["last_seed"]!));
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(scenario))), (string?)scenarioEntry["sha256"]);
        Assert.Equal(Environment.ProcessorCount, (int)manifest["machine"]!["processors"]!);
        Assert.InRange((double)manifest["seconds"]!, 0, 600);
        Assert.DoesNotContain(
            Environment.MachineName, manifest["machine"]!.ToJsonString(), StringComparison.OrdinalIgnoreCase);
    }

    [Slow]
    [Fact]
    public async Task Results_folder_contains_an_exact_copy_of_the_scenario()
    {
        var scenario = _workspace.WriteScenario("sweep.yaml", $"# What it is for.\r\n{RunCommandWorkspace.SweepScenario}\n\n");
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("a"), "--seed", "50", "--repeat", "1");
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("b"), "--repeat", "1");
        await RunCommandWorkspace.MergeAsync(_workspace.GetPath("a"), _workspace.GetPath("b"), "--out", _workspace.GetPath("c"));

        Assert.All(["a", "b", "c"], folder =>
        {
            var copy = File.ReadAllBytes(_workspace.GetPath($"{folder}/small-sweep.yaml"));
            Assert.Equal(File.ReadAllBytes(scenario), copy);
            Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(copy)), (string?)ReadManifest(folder)["scenarios"]![0]!["sha256"]);
        });
        Assert.Equal((3, 50), ((int)ReadManifest("c")["scenarios"]![0]!["first_seed"]!, (int)ReadManifest("c")["scenarios"]![0]!["last_seed"]!));
    }

    [Slow]
    [Fact]
    public async Task Merged_manifest_lists_the_earlier_commands_of_every_shard()
    {
        var scenario = _workspace.WriteScenario(
            "sweep.yaml", RunCommandWorkspace.SweepScenario.Replace("repeat: 3", "repeat: 1", StringComparison.Ordinal));
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("a"), "--shard", "1/2");
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("b"), "--shard", "2/2");
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("b"), "--shard", "2/2", "--resume");
        await RunCommandWorkspace.MergeAsync(_workspace.GetPath("a"), _workspace.GetPath("b"), "--out", _workspace.GetPath("c"));

        var manifest = ReadManifest("c");
        Assert.StartsWith("dynamokv merge ", (string?)manifest["command"], StringComparison.Ordinal);
        Assert.Equal(["1/2", "2/2 --resume", "2/2"], manifest["earlier"]!.AsArray()
            .Select(entry => ((string?)entry!["command"])!.Split("--shard ")[1]));
        Assert.All(manifest["earlier"]!.AsArray(), entry => Assert.Null(entry!["earlier"]));
    }

    [Fact]
    public void Manifest_abbreviates_the_home_folder_to_a_tilde()
    {
        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        Assert.Equal(["~/x.yaml", "~", "x.yaml", $"{home}more/x"], new[] { $"{home}/x.yaml", home, "x.yaml", $"{home}more/x" }.Select(ResultsManifest.AbbreviateHomePath));
    }

    private JsonNode ReadManifest(string folder) =>
        JsonNode.Parse(File.ReadAllText(_workspace.GetPath($"{folder}/manifest.json")))!;
}
