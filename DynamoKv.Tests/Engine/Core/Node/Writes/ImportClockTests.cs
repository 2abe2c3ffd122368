using DynamoKv.Engine.DataApi;

namespace DynamoKv.Tests.Node.Writes;

/// <summary>Tests that a line from a clock that ran ahead is not newer than the cluster's own changes.</summary>
public sealed class ImportClockTests
{
    private static readonly ImportClock Clock = new(At(1_000));
    private static readonly Dot SourceDot = new(new VersionActor(new NodeId("source"), 1), 5);

    // The stored version is from the time 900.
    [Theory]
    [InlineData("client", 950, 990, "Newer")]
    [InlineData("client", 1_030, 1_030, "Newer")]
    [InlineData("client", 1_031, 1_031, "Unknown")]
    [InlineData("client", 950, 8_000, "Unknown")]
    [InlineData("client", 850, 8_000, "Older")]
    [InlineData("tombstone", 8_000, 8_000, "Unknown")]
    [InlineData("import", 8_000, 8_000, "Unknown")]
    [InlineData("import from the same clock", 8_000, 8_000, "Newer")]
    [InlineData("nothing", 8_000, 8_000, "Unseen")]
    public void A_future_time_is_not_compared(string stored, int writtenAt, int exportedAt, string expected)
    {
        var line = CreateLine(writtenAt, exportedAt);
        var content = stored switch
        {
            "import" => new ImportOrigin(900, 900, null).AddTo(WriteContent.Text("stored")),
            "import from the same clock" => new ImportOrigin(7_000, 7_000, null).AddTo(WriteContent.Text("stored")),
            _ => WriteContent.Text("stored"),
        };
        var dot = new Dot(new VersionActor(new NodeId("A"), 1), 1);
        var versions = stored == "nothing"
            ? SiblingSet.Empty
            : SiblingSet.Of([Sibling.Create(dot, VectorClock.Empty, content, stored == "tombstone", At(900))]);

        Assert.Equal(expected, ImportComparison.Compare(line, line.Versions[0], versions, Clock).ToString());
    }

    [Theory]
    [InlineData(800, true)]
    [InlineData(950, false)]
    [InlineData(8_000, true)]
    public void A_future_export_time_does_not_rule_out_a_reaped_delete(int exportedAt, bool expected) =>
        Assert.Equal(expected, CreateLine(500, exportedAt).MayPredateReapedDelete(reapedUntil: 900, Clock));

    private static ImportLine CreateLine(int writtenAt, int exportedAt)
    {
        var version = new ImportedVersion(WriteContent.Text("file"), ExpiresAt: null)
        {
            WrittenAt = writtenAt,
            CurrentAt = exportedAt,
            Dot = SourceDot,
        };
        return new ImportLine(Key.Of("cart"), [version]) { ExportedAt = exportedAt };
    }

    private static Instant At(int seconds) => Instant.After(TimeSpan.FromSeconds(seconds));
}
