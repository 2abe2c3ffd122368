using DynamoKv.Benchmarks.Serving.Bulk;
using DynamoKv.Benchmarks.Serving.Recovery;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests the checks of the "serve recovery" benchmark.</summary>
public sealed class RecoveryBenchmarkTests
{
    [Fact]
    public void A_node_with_a_missing_key_or_an_earlier_value_is_rejected()
    {
        var earlier = new BulkDataSet(2, 20);
        var data = earlier with { Generation = 1 };

        Assert.Equal(2, RecoveredKeys.Require(data, [0, 1], [CreateRow(data, 0), CreateRow(data, 1)]));
        Assert.Throws<InvalidOperationException>(() => RecoveredKeys.Require(data, [0, 1], [CreateRow(data, 0)]));
        Assert.Throws<InvalidOperationException>(
            () => RecoveredKeys.Require(data, [0, 1], [CreateRow(data, 0), CreateRow(earlier, 1)]));
    }

    [Theory]
    [InlineData(0.6, true, false)]
    [InlineData(0.8, false, true)]
    public void A_time_must_be_below_its_target_and_a_rate_above(double ratio, bool time, bool rate)
    {
        Assert.Equal(time, new RecoveryResult(RecoveryRow.Rebuild, ratio, "", 0).MeetsTarget);
        Assert.Equal(rate, new RecoveryResult(RecoveryRow.Saturation, ratio, "", 0).MeetsTarget);
    }

    private static KeyValuePair<Key, SiblingSet> CreateRow(BulkDataSet data, int index)
    {
        var version = new Sibling(
            new Dot(new VersionActor(new NodeId("a"), 1), 1), VectorClock.Empty, data.GetValue(index).ToArray(),
            WriteContent.TextContentType, Instant.Zero, isTombstone: false);
        return new(Key.Of(data.GetKey(index)), SiblingSet.Of([version]));
    }
}
