// Tests the limits on the hints that a node of the production profile stores.
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node.Handoff;

public sealed class HintLimitTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");

    [Theory]
    [InlineData(null, 3_000_000, true)]
    [InlineData(null, 5_000_000, false)]
    [InlineData(100_000, 99_999, true)]
    [InlineData(100_000, 100_000, false)]
    public void Only_the_disk_space_limits_the_number_of_hints_unless_a_limit_is_set(int? max, int count, bool fits)
    {
        var versions = TransferTestCluster.CreateVersions(new string('v', 100));
        var hint = new Hint(B, Key.Of("user:123456/cart"), versions, Instant.Zero);
        var stored = new HintTarget(B, count, count * hint.Bytes, Instant.Zero) { DiskBytes = count * hint.DiskBytes };
        var capacity = new HintCapacity(max is { } limit ? new() { MaxHints = limit } : new());

        Assert.Equal(fits, capacity.HasSpaceFor(stored, null, hint));
        Assert.True(capacity.HasSpaceFor(stored, known: hint, hint));
    }

    [Theory]
    [InlineData(1, 1, 70, 90)]
    [InlineData(200, 1, 12, 14)]
    [InlineData(1, 200, 28, 32)]
    public void Hints_without_values_still_reach_the_size_limit(int keyBytes, int typeBytes, int min, int max)
    {
        var options = new NodeOptions { Handoff = new HandoffOptions { MaxBytes = 10_000 } };
        using var cluster = new TestCluster(3, options, ProtocolFeatures.SafeHints);
        var versions = SiblingSet.Of([new Sibling(
            new Dot(new VersionActor(C, 1), 1), VectorClock.Empty, Array.Empty<byte>(), new string('t', typeBytes),
            Instant.Zero, false)]);

        for (var number = 0; number < 100; number++)
        {
            var key = Key.Of($"{number}".PadRight(keyBytes, 'k'));
            cluster.Step(A, NodeInput.MessageReceived(C, new Message.ReplicaPut(new(C, number), key, versions, 0, B)));
        }

        var stored = Assert.Single(cluster.Snapshot(A).Handoff.Targets);
        Assert.InRange(stored.Count, min, max);
        Assert.True(new HintCapacity(options.Handoff).Refuses(stored, stored.DiskBytes / stored.Count));
        Assert.Equal(stored.Count, cluster.InFlightMessages.Count(sent => sent.Message is Message.ReplicaPutAcknowledged));
    }
}
