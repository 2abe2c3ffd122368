using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Tests.Networking;

/// <summary>Compares the estimated size of messages with the size that the wire codec produces.</summary>
public sealed class MessageSizeTests
{
    [Fact]
    public void Every_type_of_message_is_within_48_bytes_plus_a_tenth() => ProblemAssert.None(
    [
        .. from message in MessageSamples.All
           let sizes = (Estimated: MessageSize.Of(message), Encoded: Encode(message))
           where Math.Abs(sizes.Estimated - sizes.Encoded) > 48 + (sizes.Encoded / 10)
           select $"{message.GetType().Name}: {sizes}",
    ]);

    [Theory]
    [InlineData(1_000)]
    [InlineData(100_000)]
    public void Messages_with_rows_are_within_two_percent(int valueBytes)
    {
        var (node, key) = (new NodeId("node-1"), Key.Of("user:12345"));
        var versions = SiblingSet.Of([new Sibling(
            new Dot(new VersionActor(node, 1), 5), VectorClock.Empty, new byte[valueBytes], "", Instant.Zero, false)]);
        var (operation, exchange) = (new OperationId(node, 700), new ExchangeId(node, 1, 9));
        ImmutableArray<KeyVersions> rows = [.. Enumerable.Repeat(new KeyVersions(key, versions), 20)];
        ImmutableArray<TransferRow> moved = [.. Enumerable.Repeat(new TransferRow(key, versions), 20)];
        Message[] messages =
        [
            new Message.ReplicaPut(operation, key, versions, 3),
            new Message.ReplicaGetAnswered(operation, versions),
            new Message.ReadRepair(operation, key, versions),
            new Message.BulkPut(operation, [.. Enumerable.Repeat(new BulkRow(701, key, new(1 << 30), versions), 20)], 3),
            new Message.HintDelivery(key, versions),
            new Message.SwapVersions(exchange, 1, new ExchangeTerms(3, 4, false), rows, [key]),
            new Message.VersionsSwapped(exchange, 1, rows, 0),
            new Message.TransferBatch(3, 4, null, key, moved, key, IsLast: false, 100),
            new Message.StrayRows(3, moved),
        ];

        Assert.All(messages, message => Assert.InRange((double)MessageSize.Of(message) / Encode(message), 0.98, 1.02));
    }

    private static int Encode(Message message)
    {
        var writer = new WireWriter();
        EnvelopeCodec.Write(writer, FrameField.Envelopes, message);
        return writer.Length;
    }
}
