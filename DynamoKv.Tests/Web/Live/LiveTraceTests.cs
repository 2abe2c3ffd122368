// Tests that members' trace events are collected only while a viewer is watching.
using DynamoKv.Engine.Projections;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class LiveTraceTests : IAsyncDisposable
{
    /// <summary>Ticks are slow, so trace streams open before an event stops waiting for its predecessor.</summary>
    private readonly LiveClusterHarness _cluster = new(LiveClusterHarness.FastLiveOptions with { TickInterval = TimeSpan.FromMilliseconds(250) });

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    /// <summary>The number of members that have sent their initial rows since the subscription began.</summary>
    private int ReportingMemberCount => _cluster[N1].ReadLog(1, int.MaxValue).Select(entry => entry.What).OfType<WorldEvent.RowsShown>().DistinctBy(shown => shown.Node).Count();

    private int ListenerCount => new[] { N1, N2, N3 }.Sum(node => _cluster.GetHost(node).ListenerCount);

    [Fact]
    public async Task No_traces_are_collected_without_viewers()
    {
        await _cluster.WaitUntilAsync(N1, tick => tick.Head.Nodes.Count == 3);
        await _cluster.SubmitAsync(N1, Put("tea", "green"));

        Assert.Equal(0, ListenerCount);
        Assert.All(_cluster[N1].ReadLog(1, int.MaxValue), entry => Assert.IsAssignableFrom<WorldEvent.OfLive>(entry.What));
    }

    [Fact]
    public async Task Viewers_share_one_trace_subscription_per_member()
    {
        var first = _cluster[N1].KeepAwake();
        var second = _cluster[N1].KeepAwake();
        await _cluster.WaitUntilAsync(N1, _ => ListenerCount == 3);
        first.Dispose();
        first.Dispose();
        await _cluster[N1].RefreshAsync(CancellationToken.None);
        Assert.Equal(3, ListenerCount);

        second.Dispose();
        await _cluster.WaitUntilAsync(N1, _ => ListenerCount == 0);
    }

    [Slow]
    [Fact]
    public async Task Operation_from_another_member_is_logged_completely_and_in_causal_order()
    {
        using var watch = _cluster[N1].KeepAwake();
        await _cluster.WaitUntilAsync(N1, _ => ListenerCount == 3);
        var (first, second, nonReplica) = _cluster.GetPlacement("tea");
        var written = await _cluster.SubmitAsync(nonReplica, Put("tea", "green"));

        var tick = await _cluster.WaitUntilAsync(
            N1,
            now =>
                now.Head.Operations.Any(
                    operation =>
                        operation.Id == written.Operation && operation.Response is not null && operation.Reached == 2));
        var log = _cluster[N1].ReadLog(1, int.MaxValue);
        var order = log.Where(entry => entry.What is not WorldEvent.OfLive or WorldEvent.MessageSeen).Select(entry => (entry.Node, Kind: entry.What.GetType().Name)).ToList();

        int[] path =
        [
            order.IndexOf((nonReplica, nameof(TraceEvent.RequestEntered))), order.IndexOf((nonReplica, nameof(TraceEvent.RequestForwarded))),
            order.IndexOf((first, nameof(TraceEvent.Coordinating))), order.IndexOf((second, nameof(TraceEvent.VersionsStored))),
            order.IndexOf((nonReplica, nameof(TraceEvent.ClientAnswered))),
        ];
        Assert.True(path[0] >= 0 && path.SequenceEqual(path.Order()), $"{string.Join(' ', path)} in {string.Join(", ", order)}");
        var operation = tick.Head.Operations.Single(one => one.Id == written.Operation);
        Assert.Equal((first, OperationState.Succeeded), (operation.Coordinator, operation.State));
        Assert.All(log.Zip(log.Skip(1)), pair => Assert.True(pair.First.At <= pair.Second.At && pair.Second.Number == pair.First.Number + 1));
        Assert.All(log, entry => Assert.True(entry.Cause < entry.Number));
    }

    [Slow]
    [Fact]
    public async Task Messages_of_an_operation_are_reconstructed_from_sender_and_receiver_traces()
    {
        using var watch = _cluster[N1].KeepAwake();
        await _cluster.WaitUntilAsync(N1, _ => ListenerCount == 3);
        var (first, second, nonReplica) = _cluster.GetPlacement("tea");
        var written = await _cluster.SubmitAsync(nonReplica, Put("tea", "green"));
        HashSet<(SeenMessage What, NodeId Node, NodeId Receiver)> GetObservedMessages() =>
            _cluster[N1].ReadLog(1, int.MaxValue).Select(entry => entry.What).OfType<WorldEvent.MessageSeen>()
            .Where(message => message.Operation == written.Operation).Select(message => (message.What, message.Node, message.Receiver)).ToHashSet();

        // Each member's trace arrives separately, so the acknowledgement can be seen before the client response.
        await _cluster.WaitUntilAsync(N1, _ => GetObservedMessages().Count >= 4);

        Assert.Equal(
            [
                (SeenMessage.Request, nonReplica, first), (SeenMessage.Copy, first, second),
                (SeenMessage.Acknowledgement, second, first), (SeenMessage.Answer, first, nonReplica),
            ],
            GetObservedMessages());
    }

    [Slow]
    [Fact]
    public async Task Snapshot_starts_with_existing_rows_and_follows_later_writes()
    {
        await _cluster.SubmitAsync(N1, Put("tea", "green"));
        using var watch = _cluster[N2].KeepAwake();
        var (first, _, _) = _cluster.GetPlacement("tea");
        await _cluster.WaitUntilAsync(N2, tick => HasValue(tick.Head, first, "tea", "green"));

        await _cluster.SubmitAsync(N3, Put("tea", "black"));
        await _cluster.WaitUntilAsync(N2, tick => HasValue(tick.Head, first, "tea", "black"));
    }

    [Slow]
    [Fact]
    public async Task Broken_trace_stream_is_reported_as_a_gap()
    {
        using var watch = _cluster[N1].KeepAwake();
        await _cluster.WaitUntilAsync(N1, _ => ListenerCount == 3);
        _cluster.Network.Isolate(N3);

        await _cluster.WaitUntilAsync(N1, _ => GetTraceGaps().Any(gap => gap.Node == N3));
        Assert.Single(GetTraceGaps(), gap => gap.Node == N3);

        _cluster.Network.Reconnect(N3);
        await _cluster.WaitUntilAsync(N1, _ => ListenerCount == 3);
    }

    [Fact]
    public async Task A_period_without_viewers_is_logged_as_a_gap()
    {
        var watch = _cluster[N1].KeepAwake();
        await _cluster.WaitUntilAsync(N1, _ => ReportingMemberCount == 3);
        watch.Dispose();
        await _cluster.WaitUntilAsync(N1, _ => GetTraceGaps().Count() == 3);

        Assert.All(GetTraceGaps(), gap => Assert.True(gap.IsUnwatched));
        var before = _cluster[N1].SnapshotAt(0);
        foreach (var entry in _cluster[N1].ReadLog(1, int.MaxValue))
        {
            Assert.True(entry.What is not WorldEvent.TraceMissing || Narration.Of(entry, before) is null);
            before = before.Apply(entry);
        }
    }

    private IEnumerable<WorldEvent.TraceMissing> GetTraceGaps() => _cluster[N1].ReadLog(1, int.MaxValue).Select(entry => entry.What).OfType<WorldEvent.TraceMissing>();

    private static bool HasValue(ClusterSnapshot head, NodeId node, string key, string value) =>
        head.Nodes.TryGetValue(node, out var view) && view.Rows.TryGetValue(Key.Of(key), out var versions) && versions.Siblings[0].ValueAsText() == value;
}
