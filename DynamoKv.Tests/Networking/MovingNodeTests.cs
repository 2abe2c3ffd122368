// Nodes that go, come back elsewhere, or are there twice.
using System.Net;
using System.Net.Sockets;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Networking;

namespace DynamoKv.Tests.Networking;

public sealed class MovingNodeTests
{
    [Fact]
    public async Task A_node_that_starts_again_at_another_address_is_followed_also_by_those_who_only_hear_of_it()
    {
        await using var a = await Member.StartAsync("a");
        await using var c = await Member.StartAsync("c");
        var old = await Member.StartAsync("b");
        Member.Introduce(a, old, c);
        await a.SendUntilReceivedAsync(old);
        await c.SendUntilReceivedAsync(old);
        await old.DisposeAsync();

        await using var again = await Member.StartAsync("b");
        again.Transport.SetMembers([(a.Id, a.Address)]);
        await again.SendUntilReceivedAsync(a);

        await a.SendUntilReceivedAsync(again);
        await c.SendUntilReceivedAsync(a); // greets, and hears of the new address
        await c.SendUntilReceivedAsync(again);
        Assert.Equal(again.Address, c.Transport.AddressOf(again.Id));
    }

    [Fact]
    public async Task A_peer_that_comes_back_is_reached_again()
    {
        await using var a = await Member.StartAsync("a");
        var b = await Member.StartAsync("b");
        var port = b.Listener.Port;
        Member.Introduce(a, b);
        await a.SendUntilReceivedAsync(b);
        await b.DisposeAsync();
        await Member.UntilAsync(
            () =>
            {
                a.Send(b.Id, 1);
                return a.Of(b.Id).Dropped.Unreachable > 0;
            },
            "messages to a peer that is gone are dropped");

        var inbox = new Inbox();
        var transport = new GrpcTransport(Member.Options("b"), inbox, new Desk());
        await using var listener = await NodeListener.StartAsync(transport, new IPEndPoint(IPAddress.Loopback, port));
        await Member.UntilAsync(
            () =>
            {
                a.Send(b.Id, 2);
                return inbox.Count > 0;
            },
            "the peer is reached again");
        Assert.Equal(2, a.Of(b.Id).Connections);
        await transport.DisposeAsync();
    }

    [Fact]
    public async Task Two_processes_with_one_node_id_are_told_apart_and_the_second_is_refused()
    {
        await using var a = await Member.StartAsync("a");
        var first = await Member.StartAsync("b");
        Member.Introduce(a, first);
        await first.SendUntilReceivedAsync(a);
        await using var second = await Member.StartAsync("b");

        var refused = await Assert.ThrowsAsync<SeedSilentException>(() => second.Transport.IntroduceAsync(a.Address, CancellationToken.None));

        Assert.Contains("node ID b is already running", refused.Message, StringComparison.Ordinal);
        Assert.Contains(first.Address, refused.Message, StringComparison.Ordinal);
        Assert.Contains(a.Notices, notice => notice.Kind == TransportNoticeKind.Twin);
        await first.DisposeAsync();
        Assert.Equal(a.Id, await second.Transport.IntroduceAsync(a.Address, CancellationToken.None));
    }

    [Fact]
    public async Task A_process_that_calls_another_one_of_its_own_name_is_refused()
    {
        await using var first = await Member.StartAsync("b");
        await using var second = await Member.StartAsync("b");

        var refused = await Assert.ThrowsAsync<SeedSilentException>(() => second.Transport.IntroduceAsync(first.Address, CancellationToken.None));

        Assert.Contains("node ID b is already running", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_link_that_got_no_socket_once_calls_again()
    {
        var calls = 0;
        await using var a = await Member.StartAsync(Member.Options("a") with
        {
            FindNodePort = (address, _) => calls++ == 0 ? throw new SocketException((int)SocketError.TooManyOpenSockets) : Task.FromResult(address),
        });
        await using var b = await Member.StartAsync("b");
        Member.Introduce(a, b);

        await a.SendUntilReceivedAsync(b);

        Assert.Equal(2, calls);
    }

    [Fact]
    public async Task A_process_that_has_just_started_is_called_at_once_where_it_says_it_is()
    {
        // The address of its record does not answer yet, as that of a web server which is still starting.
        await using var a = await Member.StartAsync(Member.Options("a") with
        {
            FirstRest = TimeSpan.FromHours(1),
            LongestRest = TimeSpan.FromHours(1),
            FindNodePort = (_, _) => throw new IOException("Nobody listens there."),
        });
        await using var b = await Member.StartAsync("b");
        Member.Introduce(a, b);
        a.Send(b.Id, 1);
        await Member.UntilAsync(() => a.Of(b.Id).State == LinkState.Resting, "the first call has failed");

        await b.SendUntilReceivedAsync(a);

        await a.SendUntilReceivedAsync(b);
        Assert.Equal(1, a.Of(b.Id).Connections);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_peer_is_away_from_when_it_says_so_or_is_gone_until_it_is_reached_again(bool isAnnounced)
    {
        await using var a = await Member.StartAsync("a");
        var b = await Member.StartAsync("b");
        Member.Introduce(a, b);
        await a.SendUntilReceivedAsync(b);
        Assert.False(a.Transport.IsAway(b.Id));
        if (isAnnounced)
        {
            Assert.True(b.Transport.AnnounceStop());
            await Member.UntilAsync(() => a.Transport.IsAway(b.Id), "its stop is heard of");
            await a.SendUntilReceivedAsync(b);
        }

        await b.DisposeAsync();
        await Member.UntilAsync(() => a.Transport.IsAway(b.Id), "it is missed");
        await using var again = await Member.StartAsync("b");
        Member.Introduce(a, again);
        await a.SendUntilReceivedAsync(again);

        Assert.False(a.Transport.IsAway(b.Id));
    }
}
