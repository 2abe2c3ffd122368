using DynamoKv.Engine.Hosting.Clocks;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>Tests that a forwarded request is discarded if it arrives after the client has timed out.</summary>
public sealed class LateRequestTests
{
    private readonly AdjustableTimeProvider _senderTime = new();
    private readonly AdjustableTimeProvider _receiverTime = new();

    [Slow]
    [Theory]
    [InlineData(OperationKind.Delete)]
    [InlineData(OperationKind.Put)]
    public async Task A_delayed_write_does_not_overwrite_a_later_acknowledged_write(OperationKind kind)
    {
        await using var cluster = await HostedCluster.StartAsync(FastOptions with { Quorum = new Quorum(2, 1, 2) });
        var key = Key.Of("cart");
        var preferenceList = cluster[Node1].Ring.PreferenceListOf(key, 3);
        var (coordinator, entry) = (cluster[preferenceList[0]], cluster[preferenceList[2]]);
        await WaitUntilAsync(() => coordinator.LookAsync(node => node.Snapshot().Membership.Members.Any(
            member => member.Record.Id == entry.Id && member.AnswerTime is not null), CancellationToken.None), "the two nodes have exchanged gossip");
        var intercepted = new TaskCompletionSource<Message>();
        cluster.Network.Interceptor = message => message is Message.ForwardedRequest && intercepted.TrySetResult(message);
        var requestOptions = new RequestOptions(Timeout: TimeSpan.FromMilliseconds(200));
        ClientRequest write = kind == OperationKind.Put
            ? new ClientRequest.Put(default, key, requestOptions, WriteContent.Text("old"), null, false)
            : new ClientRequest.Delete(default, key, requestOptions, null);
        Assert.IsType<ClientResponse.TimedOut>(await WithTimeout(entry.SubmitAsync(write, CancellationToken.None)));
        Assert.IsType<ClientResponse.Written>(await WithTimeout(coordinator.PutAsync("cart", "new")));

        Assert.True(coordinator.TryReceive(entry.Id, await WithTimeout(intercepted.Task)));

        // A delete reads before it writes, so only the next read would see its tombstone.
        await coordinator.GetValuesAsync("cart");
        Assert.Equal(["new"], await coordinator.GetValuesAsync("cart"));
    }

    [Fact]
    public void Transit_delay_ignores_clock_offsets_but_includes_long_stalls()
    {
        _senderTime.SetWallClockOffset(TimeSpan.FromHours(-3));
        var (send, receive) = CreateEndpoints();
        Assert.Equal(TimeSpan.Zero, receive(send()));
        AdvanceBothClocks(TimeSpan.FromSeconds(1));
        _senderTime.SetWallClockOffset(TimeSpan.FromHours(5));
        Assert.Equal(TimeSpan.Zero, receive(send()));

        var (first, second) = (send(), send());
        AdvanceBothClocks(TimeSpan.FromMinutes(10));

        Assert.Equal([TimeSpan.FromMinutes(10), TimeSpan.FromMinutes(10), TimeSpan.Zero], [receive(first), receive(second), receive(send())]);
    }

    [Fact]
    public void Transit_delay_estimate_recovers_after_the_sender_clock_freezes()
    {
        var (send, receive) = CreateEndpoints();
        receive(send());
        _receiverTime.Advance(TimeSpan.FromHours(1));
        Assert.Equal(TimeSpan.FromHours(1), receive(send()));

        AdvanceBothClocks(TransitDelayEstimator.BaselineWindow);

        Assert.Equal(TimeSpan.Zero, receive(send()));
    }

    [Fact]
    public void Message_without_a_timestamp_has_no_transit_delay()
    {
        var (send, receive) = CreateEndpoints();
        receive(send());
        AdvanceBothClocks(TimeSpan.FromMinutes(1));

        Assert.Equal(TimeSpan.Zero, receive(new Message.Gossip(MembershipView.Empty)));
    }

    private void AdvanceBothClocks(TimeSpan time)
    {
        _senderTime.Advance(time);
        _receiverTime.Advance(time);
    }

    private (Func<Message> Send, Func<Message, TimeSpan> Receive) CreateEndpoints()
    {
        var clock = new HostClock(_senderTime);
        var (sender, receiver) = (new TransitDelayEstimator(clock), new TransitDelayEstimator(new HostClock(_receiverTime)));
        return (Send, message => receiver.EstimateDelay(Node1, message));

        Message Send()
        {
            clock.Read();
            return sender.AddSendTimestamp(new Message.Gossip(MembershipView.Empty));
        }
    }
}
