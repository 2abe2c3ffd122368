// How much is asked of a cluster, counted in its log.
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Projections;

namespace DynamoKv.Tests.Sessions;

public sealed class OperationRatesTests
{
    private static readonly ClusterSnapshot Cluster = new Story().Snapshot;

    [Fact]
    public void Operations_of_the_last_ten_seconds_count_by_kind_and_those_that_failed_apart()
    {
        var cluster = With(At(5, OperationKind.Get), At(12, OperationKind.Get), At(14, OperationKind.Put, OperationState.Unknown), At(19, OperationKind.Delete));
        var rates = OperationRates.Count(cluster, Second(20), Instant.Zero)!;

        Assert.Equal((TimeSpan.FromSeconds(10), 1, 1, 1, 1), (rates.Span, rates.Gets, rates.Puts, rates.Deletes, rates.Errors));
        Assert.Equal(0.3, rates.PerSecond, 6);
    }

    [Fact]
    public void Where_the_log_begins_later_the_time_is_shorter() =>
        Assert.Equal(TimeSpan.FromSeconds(4), OperationRates.Count(With(At(17, OperationKind.Get)), Second(20), Second(16))!.Span);

    [Fact]
    public void Where_older_ones_are_not_kept_the_time_begins_with_the_oldest()
    {
        var many = Enumerable.Range(0, ClusterSnapshot.MaxOperations).Select(_ => At(18, OperationKind.Put)).ToArray();
        Assert.Equal(50, OperationRates.Count(With(many), Second(20), Instant.Zero)!.PerSecond, 6);
    }

    [Fact]
    public void Before_a_second_has_passed_and_where_no_member_tells_it_is_unknown()
    {
        Assert.Null(OperationRates.Count(With(), Second(20), Second(19.5)));
        var silent = Cluster with { Nodes = Cluster.Nodes.ToImmutableSortedDictionary(node => node.Key, node => node.Value with { IsTraced = false }) };
        Assert.Null(OperationRates.Count(silent, Second(20), Instant.Zero));
    }

    private static ClusterSnapshot With(params OperationView[] operations) =>
        Cluster with { Operations = [.. operations] };

    private static OperationView At(double second, OperationKind kind, OperationState state = OperationState.Succeeded) =>
        new(Story.First, kind, Story.Cart, Story.Get, null, [], 0, 0, state, Second(second), null, null);

    private static Instant Second(double second) => Instant.After(TimeSpan.FromSeconds(second));
}
