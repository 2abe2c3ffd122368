using System.Formats.Tar;
using System.Text.Json.Nodes;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Tests.Released;

/// <summary>Opens the results folders of released versions, and keeps their runs apart from this version's.</summary>
public sealed class ReleasedResultsTests : IDisposable
{
    private const string Release = "40f31f2e5";

    private static readonly string[] Tables = ["results.csv", "means.csv", "impact.csv", "timeline.csv", "nodes.csv"];

    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Folders => ReleasedFiles.GetTieredCommitsWithFile("results.tar");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Folders))]
    public async Task Merging_gives_the_same_runs_and_tables(string commit)
    {
        var (released, merged) = (Extract(commit), Path.Combine(_folder.Path, "merged"));

        await RunAsync("merge", released, "--out", merged);

        Assert.Equal(ReadLines(released, "results.jsonl").Length, ReadLines(merged, "results.jsonl").Length);
        Assert.All(Tables, table =>
        {
            // Later releases may append columns.
            var (before, now) = (ReadLines(released, table), ReadLines(merged, table));
            Assert.Equal(before.Length, now.Length);
            Assert.All(
                before.Zip(now), row => Assert.StartsWith(row.First + ",", row.Second + ",", StringComparison.Ordinal));
        });
    }

    [Theory]
    [InlineData("run", "--resume", "--repeat", "3")]
    [InlineData("run", "--resume", "--baseline")]
    [InlineData("run")]
    [InlineData("experiment")]
    public async Task Adds_no_results_to_those_of_another_version(string command, params string[] options)
    {
        var folder = Extract(Release);
        var before = ReadFiles(folder);

        var message = await RefuseAsync([command, Path.Combine(folder, "released.yaml"), "--out", folder, .. options]);

        Assert.Contains($"version 0.12.0, and version {BuildInfo.Current.Version}", message, StringComparison.Ordinal);
        Assert.Equal(before, ReadFiles(folder));
    }

    [Theory]
    [InlineData("baselines.jsonl")]
    [InlineData("figure-3.parts.jsonl")]
    public async Task Baselines_and_the_parts_of_an_experiment_count_as_results(string file)
    {
        var folder = Extract(Release);
        File.Delete(Path.Combine(folder, "results.jsonl"));
        File.Move(Path.Combine(folder, "baselines.jsonl"), Path.Combine(folder, file), overwrite: true);

        var message = await RefuseAsync("experiment", "figure-3", "--quick", "--out", folder);

        Assert.Contains("version 0.12.0", message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Results_without_a_manifest_are_not_resumed()
    {
        var folder = Extract(Release);
        File.Delete(Path.Combine(folder, "manifest.json"));

        Assert.Contains("no manifest.json", await RefuseResumeAsync(folder), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Merged_results_keep_the_version_that_produced_them()
    {
        var (released, merged) = (Extract(Release), Path.Combine(_folder.Path, "merged"));
        await RunAsync("merge", released, "--out", merged);

        await RunAsync("merge", released, "--out", merged);

        Assert.Contains("from version 0.12.0, and", await RefuseResumeAsync(merged), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Does_not_merge_the_results_of_two_versions()
    {
        var (released, older) = (Extract(Release), Extract("e3651c05c"));
        var (current, merged) = (Path.Combine(_folder.Path, "current"), Path.Combine(_folder.Path, "merged"));
        var scenario = Path.Combine(released, "released.yaml");
        await RunAsync("run", scenario, "--seed", "7", "--repeat", "1", "--metrics-only", "--out", current);
        var before = ReadFiles(current);

        string[] messages =
        [
            await RefuseAsync("merge", released, current, "--out", merged),
            await RefuseAsync("merge", released, "--out", current),
            await RefuseAsync("merge", older, released, "--out", merged),
        ];

        Assert.All(messages, message =>
            Assert.Contains($"'{released}' has results from version 0.12.0.", message, StringComparison.Ordinal));
        Assert.Equal(before, ReadFiles(current));
        Assert.False(Directory.Exists(merged));
    }

    [Fact]
    public async Task A_folder_that_a_release_has_mixed_opens_but_gets_no_more_results()
    {
        var (folder, merged) = (Extract(Release), Path.Combine(_folder.Path, "merged"));
        var manifest = JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "manifest.json")))!;
        manifest["earlier"] = new JsonArray(new JsonObject { ["version"] = "0.11.0", ["command"] = "dynamokv run" });
        File.WriteAllText(Path.Combine(folder, "manifest.json"), manifest.ToJsonString());

        await RunAsync("merge", folder, "--out", merged);

        var message = await RefuseAsync("merge", folder, "--out", merged);
        Assert.Contains("version 0.12.0 and version 0.11.0", message, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task A_folder_in_which_a_release_finished_no_run_can_be_used_and_resumed()
    {
        var folder = Extract(Release);
        File.Delete(Path.Combine(folder, "results.jsonl"));
        File.WriteAllText(Path.Combine(folder, "baselines.jsonl"), "");
        string[] arguments = ["run", Path.Combine(folder, "released.yaml"), "--resume", "--out", folder, "--repeat"];

        await RunAsync([.. arguments, "1"]);
        await RunAsync([.. arguments, "2"]);

        Assert.Equal(4, ReadLines(folder, "results.jsonl").Length);
    }

    private static async Task RunAsync(params string[] arguments)
    {
        using var errors = new StringWriter();
        Assert.True(await CliRunner.RunAsync(arguments, TextWriter.Null, errors) == 0, errors.ToString());
    }

    private static async Task<string> RefuseAsync(params string[] arguments) =>
        (await Assert.ThrowsAsync<SettingException>(() => RunAsync(arguments))).Message;

    private static Task<string> RefuseResumeAsync(string folder) =>
        RefuseAsync("run", Path.Combine(folder, "released.yaml"), "--resume", "--out", folder);

    private static string[] ReadLines(string folder, string file) => File.ReadAllLines(Path.Combine(folder, file));

    private static Dictionary<string, string> ReadFiles(string folder) =>
        Directory.GetFiles(folder).ToDictionary(file => file, File.ReadAllText);

    private string Extract(string commit)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder.Path, commit)).FullName;
        TarFile.ExtractToDirectory(ReleasedFiles.Unpack(commit, "results.tar", _folder.Path), folder, false);
        return folder;
    }
}
