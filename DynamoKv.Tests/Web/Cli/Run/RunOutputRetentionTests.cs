using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Run;

namespace DynamoKv.Tests.Cli.Run;

/// <summary>Tests which files are deleted when a run loses its full output.</summary>
public sealed class RunOutputRetentionTests
{
    [Theory]
    [InlineData(false, new[] { "figures", "notes.txt" })]
    [InlineData(true, new[] { "figures", "history.csv", "notes.txt" })]
    public void Keeps_the_files_that_the_user_added_to_a_run_folder(bool keepsHistories, string[] remaining)
    {
        using var runs = new TemporaryFolder();
        var run = Directory.CreateDirectory(Path.Combine(runs.Path, "cart-seed-12"));
        run.CreateSubdirectory("figures");
        foreach (var name in (string[])["replay.html", "log.jsonl.gz", "history.csv", "notes.txt"])
        {
            File.WriteAllText(Path.Combine(run.FullName, name), "");
        }

        RunOutputRetention.DeleteExcessOutput(runs.Path, [run.Name], keepsHistories);

        Assert.Equal(remaining, run.GetFileSystemInfos().Select(entry => entry.Name).Order(StringComparer.Ordinal));
    }
}
