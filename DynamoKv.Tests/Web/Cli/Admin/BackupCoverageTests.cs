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
    [InlineData(2, "ABC", "", "A", false)]
    [InlineData(2, "ABC", "", "AB", true)]
    [InlineData(1, "ABC", "", "A", true)]
    [InlineData(3, "A", "B", "A", true)] // Two members acknowledge a write with two copies.
    public void Missing_and_rebuilding_members_may_hold_every_copy_of_a_write(
        int w, string saved, string missing, string rebuilding, bool expected) => Assert.Equal(
        expected, new BackupCoverage(CreateManifest(w, saved, missing), [], ToNames(rebuilding), []).MayLackWrites);

    [Theory]
    [InlineData(2, "D", "", "D", false)] // An ordinary outage.
    [InlineData(2, "", "A", "A", false)]
    [InlineData(2, "", "", "A", false)]
    [InlineData(2, "D", "", "A", true)]
    [InlineData(2, "", "B", "A", true)]
    [InlineData(2, "", "", "AB", true)]
    [InlineData(3, "", "", "AB", false)]
    [InlineData(1, "", "", "A", true)]
    public void A_member_and_the_hints_for_it_count_as_one_absent_copy(
        int w, string missing, string rebuilding, string hintTargets, bool expected)
    {
        var coverage = new BackupCoverage(
            CreateManifest(w, "ABC", missing), [], ToNames(rebuilding), ToNames(hintTargets));

        Assert.Equal(expected, coverage.MayLackWrites);
    }

    [Theory]
    [InlineData("A+tokens=8,B+tokens=8", 3, false, false)]
    [InlineData(null, null, false, false)] // An old backup states neither the ring nor N.
    [InlineData("A+tokens=8", 3, false, true)]
    [InlineData("A+tokens=8,B+tokens=9", 3, false, true)]
    [InlineData("A+tokens=8,B+tokens=8", 2, false, true)]
    [InlineData("A+tokens=8,B+tokens=8", 3, true, true)]
    public void Files_that_were_read_under_different_rings_may_lack_writes(
        string? ring, int? n, bool hasChanged, bool expected)
    {
        BackupContents[] files =
        [
            new() { Ring = "A+tokens=8,B+tokens=8", ReplicationFactor = 3 },
            new() { Ring = ring, ReplicationFactor = n, HasRingChanged = hasChanged },
        ];

        Assert.Equal(expected, new BackupCoverage(CreateManifest(2, "AB", ""), files, [], []).MayLackWrites);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("C", false)]
    public void Every_member_of_the_ring_must_be_saved_or_counted_as_missing(string missing, bool expected)
    {
        var file = new BackupContents { Ring = "A+tokens=8,B+rack=east+tokens=8,C+tokens=8" };

        var coverage = new BackupCoverage(CreateManifest(2, "AB", missing), [file, file], [], []);

        Assert.Equal(expected, coverage.MayLackWrites);
    }

    [Fact]
    public void The_outdated_ring_of_one_rebuilding_member_does_not_fail_a_backup()
    {
        var current = new BackupContents { Ring = "A+tokens=8,B+tokens=8,C+tokens=8" };
        var rebuilding = new BackupContents(0, MayLackWrites: true) { Ring = "C+tokens=8,D+tokens=8" };

        var coverage = new BackupCoverage(CreateManifest(2, "ABC", ""), [current, current, rebuilding], ["C"], []);

        Assert.False(coverage.MayLackWrites);
    }

    private static BackupManifest CreateManifest(int w, string saved, string missing)
    {
        var files = ToNames(saved).ConvertAll(node => new BackupManifestEntry(node, "", $"{node}.backup", 0, ""));
        return new BackupManifest(1, DateTimeOffset.UnixEpoch, N: 3, R: 2, w, files, ToNames(missing));
    }

    private static List<string> ToNames(string letters) => [.. letters.Select(letter => letter.ToString())];
}
