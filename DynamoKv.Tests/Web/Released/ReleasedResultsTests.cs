using System.Formats.Tar;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;

namespace DynamoKv.Tests.Released;

/// <summary>Merges and resumes the results folders that released versions wrote.</summary>
public sealed class ReleasedResultsTests : IDisposable
{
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
    [MemberData(nameof(Folders))]
    public async Task Resuming_keeps_the_runs_and_adds_only_the_new_seed(string commit)
    {
        var folder = Extract(commit);
        var (runs, baselines) = (ReadLines(folder, "results.jsonl"), ReadLines(folder, "baselines.jsonl"));

        await RunAsync(
            "run", Path.Combine(folder, "released.yaml"), "--baseline", "--repeat", "3", "--resume", "--out", folder);

        AssertTwoAdded(runs, ReadLines(folder, "results.jsonl"));
        AssertTwoAdded(baselines, ReadLines(folder, "baselines.jsonl"));

        static void AssertTwoAdded(string[] before, string[] now)
        {
            Assert.Equal(before.Length + 2, now.Length);
            Assert.Empty(before.Except(now));
        }
    }

    private static async Task RunAsync(params string[] arguments)
    {
        using var errors = new StringWriter();
        Assert.True(await CliRunner.RunAsync(arguments, TextWriter.Null, errors) == 0, errors.ToString());
    }

    private static string[] ReadLines(string folder, string file) => File.ReadAllLines(Path.Combine(folder, file));

    private string Extract(string commit)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder.Path, "released")).FullName;
        TarFile.ExtractToDirectory(ReleasedFiles.Unpack(commit, "results.tar", _folder.Path), folder, false);
        return folder;
    }
}
