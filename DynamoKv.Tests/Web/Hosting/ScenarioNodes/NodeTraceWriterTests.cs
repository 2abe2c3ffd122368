// Tests how the trace of a real node is written and read back.
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.ScenarioNodes;

namespace DynamoKv.Tests.Hosting.ScenarioNodes;

public sealed class NodeTraceWriterTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string TracePath => Path.Combine(_folder.Path, "trace");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Truncated_last_record_is_ignored()
    {
        WriteCommits(3);
        File.WriteAllBytes(TracePath, File.ReadAllBytes(TracePath)[..^5]);

        Assert.Equal([1, 2], NodeTraceFile.Read(TracePath).Commits.Select(commit => commit.Duration.Ticks));
    }

    [Fact]
    public void Damage_before_the_last_record_is_reported()
    {
        WriteCommits(3);
        File.WriteAllBytes(TracePath, File.ReadAllBytes(TracePath)[5..]);

        var error = Assert.Throws<InvalidDataException>(() => NodeTraceFile.Read(TracePath));

        Assert.StartsWith("Line 1 ", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Burst_larger_than_one_write_is_complete()
    {
        WriteCommits(5_000);

        Assert.Equal(
            Enumerable.Range(1, 5_000),
            NodeTraceFile.Read(TracePath).Commits.Select(commit => (int)commit.Duration.Ticks));
    }

    [Fact]
    public async Task Write_error_is_reported()
    {
        using var writer = new NodeTraceWriter(NodeHostHelpers.Node1, new MemoryStream(new byte[1]));
        writer.RecordCommit(TimeSpan.Zero);

        Assert.IsType<NotSupportedException>(await NodeHostHelpers.WithTimeout(writer.Failure));
    }

    [Fact]
    public void Transit_pairs_the_ends_of_a_message_and_omits_lost_and_repeated_messages()
    {
        var second = TimeProvider.System.TimestampFrequency;
        MessageSample Sample(long seconds, bool isSent, long id) =>
            new(seconds * second, isSent, NodeHostHelpers.Node1, NodeHostHelpers.Node2, MessageLeg.Read, id);
        var sender = new NodeTrace(
            [], [], [Sample(1, true, 1), Sample(2, true, 2), Sample(3, true, 3), Sample(4, true, 3)]);
        var receiver = new NodeTrace([], [], [Sample(3, false, 1), Sample(5, false, 3), Sample(9, false, 1)]);

        Assert.Equal(TimeSpan.FromSeconds(2), Assert.Single(MessageTransit.Match([receiver, sender])).Duration);
    }

    private void WriteCommits(int count)
    {
        using var writer = new NodeTraceWriter(NodeHostHelpers.Node1, File.Create(TracePath));
        for (var ticks = 1; ticks <= count; ticks++)
        {
            writer.RecordCommit(TimeSpan.FromTicks(ticks));
        }
    }
}
