// Tests that the history checker used in chaos tests detects each kind of violation.
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Tests.Processes;

public sealed class ChaosHistoryRecorderTests
{
    private readonly ChaosHistoryRecorder _recorder = new();

    [Fact]
    public void Accepts_a_correct_history()
    {
        RecordWrite("1", "n1/1:1", context: null);
        RecordWrite("2", "n1/1:2", EncodeContext(1));
        _recorder.RecordUnknownOutcome(_recorder.BeginOperation("c", HistoryKind.Write, "k", "3", EncodeContext(2)));
        RecordRead(("3", "n2/1:1"));

        Assert.Empty(_recorder.FindViolations(Instant.Zero));
    }

    [Fact]
    public void Detects_a_lost_write()
    {
        RecordWrite("1", "n1/1:1", context: null);
        RecordWrite("2", "n2/1:1", new CausalContext(VectorClock.Empty, FastestReplica: null).Encode());
        RecordRead(("2", "n2/1:1"));

        Assert.StartsWith("no lost acknowledged writes: fail", Assert.Single(_recorder.FindViolations(Instant.Zero)), StringComparison.Ordinal);
    }

    [Fact]
    public void Unacknowledged_write_counts_as_applied_once_it_is_read()
    {
        RecordWrite("1", "n1/1:1", context: null);
        _recorder.RecordUnknownOutcome(_recorder.BeginOperation("c", HistoryKind.Write, "k", "2", EncodeContext(1)));
        RecordRead(("2", "n3/4:1"));

        Assert.Empty(_recorder.FindViolations(Instant.Zero));
    }

    [Fact]
    public void Detects_a_resurrected_value()
    {
        RecordWrite("1", "n1/1:1", context: null);
        _recorder.RecordWrite(_recorder.BeginOperation("c", HistoryKind.Delete, "k", value: null, EncodeContext(1)), "n1/1:2");
        RecordRead(("1", "n1/1:1"));

        Assert.Contains(_recorder.FindViolations(Instant.Zero), problem => problem.StartsWith("no resurrection: fail", StringComparison.Ordinal));
    }

    [Fact]
    public void Detects_a_false_sibling()
    {
        RecordWrite("1", "n1/1:1", context: null);
        RecordWrite("2", "n1/1:2", EncodeContext(1));
        RecordRead(("1", "n1/1:1"), ("2", "n1/1:2"));

        Assert.StartsWith("no false siblings: fail", Assert.Single(_recorder.FindViolations(Instant.Zero)), StringComparison.Ordinal);
    }

    [Fact]
    public void Verdict_is_unknown_if_a_write_has_no_final_read()
    {
        RecordWrite("1", "n1/1:1", context: null);
        RecordRead(("1", "n1/1:1"));

        Assert.Contains("unknown", Assert.Single(_recorder.FindViolations(_recorder.Now)), StringComparison.Ordinal);
    }

    private void RecordWrite(string value, string dot, string? context) =>
        _recorder.RecordWrite(_recorder.BeginOperation("c", HistoryKind.Write, "k", value, context), dot);

    private void RecordRead(params (string? Value, string Dot)[] siblings) =>
        _recorder.RecordRead(_recorder.BeginOperation("c", HistoryKind.Read, "k"), siblings, context: null);

    private static string EncodeContext(long counter) =>
        new CausalContext(VectorClock.Empty.Including(new Dot(new VersionActor(new NodeId("n1"), 1), counter)), FastestReplica: null).Encode();
}
