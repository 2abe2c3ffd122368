// Whom a session waits for when nobody has asked it for a while.
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Hosting;
using static DynamoKv.Tests.Live.LiveBench;

namespace DynamoKv.Tests.Live;

public sealed class OldSilenceTests : IAsyncDisposable
{
    // Nobody is waited for unless he is expected.
    private readonly LiveBench _bench = new(Quick with { WaitForMembers = TimeSpan.Zero, SilenceHolds = TimeSpan.Zero });

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact]
    public async Task The_first_picture_has_every_member_that_gossip_hears()
    {
        await UntilHeardAsync(N2);
        await UntilHeardAsync(N3);

        await Soon(_bench[N1].RefreshAsync(CancellationToken.None));

        Assert.Equal([NodeCondition.Up, NodeCondition.Up, NodeCondition.Up], _bench[N1].Current.Head.Nodes.Values.Select(node => node.Condition));
    }

    [Fact]
    public async Task A_member_that_came_back_while_nobody_looked_is_up_in_the_first_picture_after_that()
    {
        _bench.Network.Cut(N3);
        await _bench.UntilAsync(N1, _ => HasFallenSilent());
        _bench.Network.Mend(N3);
        await UntilHeardAsync(N3);

        await Soon(_bench[N1].RefreshAsync(CancellationToken.None));

        Assert.Equal(NodeCondition.Up, _bench[N1].Current.Head.Nodes[N3].Condition);
    }

    private bool HasFallenSilent() => _bench[N1].ReadLog(1, int.MaxValue).Any(entry => entry.What is WorldEvent.MemberSilent);

    // The node is asked, and not its session.
    private Task UntilHeardAsync(NodeId member)
    {
        var since = _bench[N1].Now;
        return HostBench.UntilAsync(
            () => _bench.HostOf(N1).LookAsync(
                node => node.Snapshot().Membership.Members.Any(view => view.Record.Id == member && view.LastHeard > since), CancellationToken.None),
            $"gossip hears {member}");
    }
}
