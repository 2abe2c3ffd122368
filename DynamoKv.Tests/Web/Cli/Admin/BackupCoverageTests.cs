using DynamoKv.Web.Cli.Admin.Backups;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests the rule that decides the exit code of 'backup --all' and 'backup --check'.</summary>
public sealed class BackupCoverageTests
{
    [Theory]
    [InlineData(2, "AB", "C", "", false)]
    [InlineData(2, "A", "BC", "", true)]
    [InlineData(3, "A", "BC", "", false)]
    [InlineData(1, "AB", "C", "", true)]
    [InlineData(2, "ABC", "DE", "", true)]
    [InlineData(2, "AB", "C", "A", true)]
    [InlineData(2, "ABC", "", "AB", false)]
    [InlineData(3, "A", "B", "A", true)] // Two members acknowledge a write with two copies.
    public void Needs_the_missing_members_if_they_may_hold_every_copy_of_a_write(
        int w, string saved, string missing, string rebuilding, bool expected)
    {
        var files = ToNames(saved).ConvertAll(node => new BackupManifestEntry(node, "", $"{node}.backup", 0, ""));
        var manifest = new BackupManifest(1, DateTimeOffset.UnixEpoch, N: 3, R: 2, w, files, ToNames(missing));

        Assert.Equal(expected, new BackupCoverage(manifest, ToNames(rebuilding)).NeedsMissingMembers);
    }

    private static List<string> ToNames(string letters) => [.. letters.Select(letter => letter.ToString())];
}
