// The first picture of a session that nobody has asked for a while is of now.
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Live;
using static DynamoKv.Tests.Live.LiveBench;

namespace DynamoKv.Tests.Live;

public sealed class SeldomAskedTests
{
    // Nobody is waited for unless gossip speaks for it.
    private static readonly LiveOptions Impatient = Quick with { WaitForMembers = TimeSpan.Zero, SilenceHolds = TimeSpan.Zero };

    [Fact]
    public async Task A_member_that_was_never_asked_is_up_if_gossip_hears_it()
    {
        await using var bench = new LiveBench(Impatient);
        await UntilHeardAsync(bench);
        bench.Network.Hold(N3, () => UntilHeardAsync(bench)); // its answer takes a round of gossip

        Assert.Equal(NodeCondition.Up, await FirstPictureAsync(bench));
    }

    [Fact]
    public async Task A_member_that_came_back_while_nobody_looked_is_up()
    {
        await using var bench = new LiveBench(Impatient);
        bench.Network.Cut(N3);
        await bench.UntilAsync(N1, _ => bench[N1].ReadLog(1, int.MaxValue).Any(entry => entry.What is WorldEvent.MemberSilent));
        bench.Network.Mend(N3);
        await UntilHeardAsync(bench);
        bench.Network.Hold(N3, () => UntilHeardAsync(bench));

        Assert.Equal(NodeCondition.Up, await FirstPictureAsync(bench));
    }

    [Fact]
    public async Task A_member_that_froze_while_nobody_looked_is_down()
    {
        var watchful = Behaviour with { Gossip = Behaviour.Gossip! with { DownAfter = TimeSpan.FromMilliseconds(300) } };
        await using var bench = new LiveBench(watchful, Impatient with { AskTimeout = TimeSpan.FromMinutes(1) });
        await UntilHeardAsync(bench);
        await bench.UntilAsync(N1, _ => bench[N1].Inspect(N3) is not null);
        bench.Network.Hold(N3, () => new TaskCompletionSource().Task);
        bench.Network.Cut(N3);
        await UntilGossipAsync(bench, view => view.Status == PeerStatus.Down);

        Assert.Equal(NodeCondition.Down, await FirstPictureAsync(bench));
        Assert.Null(bench[N1].Inspect(N3));
    }

    [Fact]
    public async Task A_member_that_started_anew_while_nobody_looked_is_not_told_as_it_was()
    {
        await using var bench = new LiveBench(Impatient);
        await bench.UntilAsync(N1, _ => bench[N1].Inspect(N3) is not null);
        var before = bench[N1].Inspect(N3)!.Incarnation;
        await bench.RenewAsync(N3);
        await UntilGossipAsync(bench, view => view.Status == PeerStatus.Up && view.Life > before);
        bench.Network.Hold(N3, () => UntilHeardAsync(bench));

        await Soon(bench[N1].RefreshAsync(CancellationToken.None));

        Assert.True(bench[N1].Inspect(N3)?.Incarnation > before);
    }

    [Fact]
    public async Task A_question_that_an_earlier_life_left_open_does_not_stand_for_the_next()
    {
        await using var bench = new LiveBench(Impatient);
        await bench.UntilAsync(N1, _ => bench[N1].Inspect(N3) is not null);
        var before = bench[N1].Inspect(N3)!.Incarnation;
        var asked = new TaskCompletionSource();
        bench.Network.Hold(N3, () =>
        {
            asked.TrySetResult();
            return new TaskCompletionSource().Task;
        });
        await bench.UntilAsync(N1, _ => asked.Task.IsCompleted);
        await bench.RenewAsync(N3);
        await UntilGossipAsync(bench, view => view.Status == PeerStatus.Up && view.Life > before);
        bench.Network.Hold(N3, () => Task.CompletedTask);

        Assert.Equal(NodeCondition.Up, await FirstPictureAsync(bench));
        Assert.True(bench[N1].Inspect(N3)?.Incarnation > before);
    }

    private static async Task<NodeCondition> FirstPictureAsync(LiveBench bench)
    {
        await Soon(bench[N1].RefreshAsync(CancellationToken.None));
        return bench[N1].Current.Head.Nodes[N3].Condition;
    }

    private static Task UntilHeardAsync(LiveBench bench)
    {
        var since = bench[N1].Now;
        return UntilGossipAsync(bench, view => view.Status == PeerStatus.Up && view.LastHeard > since);
    }

    // The node n1 is asked about n3, and not its session.
    private static Task UntilGossipAsync(LiveBench bench, Func<MemberView, bool> isSo) => HostBench.UntilAsync(
        () => bench.HostOf(N1).LookAsync(
            node => node.Snapshot().Membership.Members.Any(view => view.Record.Id == N3 && isSo(view)), CancellationToken.None),
        "gossip knows how n3 stands");
}
