// Tests the request rates that are computed from a cluster's event log.
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Projections;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Tests.Sessions.Monitoring;

public sealed class OperationRatesTests
{
    private static readonly ClusterSnapshot BaseSnapshot = new EventLogBuilder().Snapshot;

    [Fact]
    public void Rates_cover_the_last_ten_seconds()
    {
        var cluster = CreateSnapshot(
            CreateOperation(5, OperationKind.Get), CreateOperation(12, OperationKind.Get),
            CreateOperation(14, OperationKind.Put, OperationState.Unknown), CreateOperation(19, OperationKind.Delete));
        var rates = OperationRates.FromSnapshot(cluster, AtSecond(20), Instant.Zero)!;

        Assert.Equal((TimeSpan.FromSeconds(10), 1, 1, 1, 1), (rates.Span, rates.Gets, rates.Puts, rates.Deletes, rates.Errors));
        Assert.Equal(0.3, rates.TotalPerSecond, 6);
    }

    [Fact]
    public void Rate_window_is_shortened_when_the_log_covers_less_than_ten_seconds() =>
        Assert.Equal(TimeSpan.FromSeconds(4), OperationRates.FromSnapshot(CreateSnapshot(CreateOperation(17, OperationKind.Get)), AtSecond(20), AtSecond(16))!.Span);

    [Fact]
    public void Rate_window_starts_at_the_oldest_retained_operation()
    {
        var many = Enumerable.Range(0, ClusterSnapshot.MaxOperations).Select(_ => CreateOperation(18, OperationKind.Put)).ToArray();
        Assert.Equal(50, OperationRates.FromSnapshot(CreateSnapshot(many), AtSecond(20), Instant.Zero)!.TotalPerSecond, 6);
    }

    [Fact]
    public void Rates_are_unknown_in_the_first_second_or_when_no_node_is_traced()
    {
        Assert.Null(OperationRates.FromSnapshot(CreateSnapshot(), AtSecond(20), AtSecond(19.5)));
        var untraced = BaseSnapshot with { Nodes = BaseSnapshot.Nodes.ToImmutableSortedDictionary(node => node.Key, node => node.Value with { IsTraced = false }) };
        Assert.Null(OperationRates.FromSnapshot(untraced, AtSecond(20), Instant.Zero));
    }

    private static ClusterSnapshot CreateSnapshot(params OperationView[] operations) =>
        BaseSnapshot with { Operations = [.. operations] };

    private static OperationView CreateOperation(double second, OperationKind kind, OperationState state = OperationState.Succeeded) =>
        new(EventLogBuilder.FirstOperationId, kind, EventLogBuilder.Cart, EventLogBuilder.GetRequest, null, [], 0, 0, state, AtSecond(second), null, null);

    private static Instant AtSecond(double second) => Instant.After(TimeSpan.FromSeconds(second));
}
