using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.Nodes;
using DynamoKv.Web.RealRuns.Processes;
using DynamoKv.Web.Sessions.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests a node that has left its cluster and is started again.</summary>
[Slow]
public sealed class FormerMemberTests : IDisposable
{
    private const string MemoryStorage = "--DynamoKv:Storage:Kind=memory";

    private readonly TemporaryFolder _folder = new();
    private readonly int[] _ports = [.. FreePorts.FindConsecutive(2)];

    private string Seeds => $"--seeds=http://127.0.0.1:{_ports[0]}";

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Rejoins_with_an_empty_folder_even_if_it_learns_the_ring_before_it_asks_a_seed()
    {
        await using var seed = new PausableNode(Node1, _ports[0], null, MemoryStorage);
        await JoinAndLeaveAsync(seed);
        await using var node = new PausableNode(Node2, _ports[1], "Node node-2 started", Seeds, MemoryStorage);
        await node.Paused;

        var gossip = new Message.Gossip(MembershipView.Of(seed.GetService<KnownMembers>().Members));
        Assert.True(node.GetService<INodeHost>().TryReceive(Node1, gossip));
        await WaitForPhaseAsync(node, MemberPhase.Removed);
        var reason = node.GetService<IReadinessCheck>().NotReadyReason;
        Assert.Contains("not contacted a seed", reason, StringComparison.Ordinal);
        node.Resume();

        await node.Started;
        await WaitForPhaseAsync(node, MemberPhase.Joined);
        Assert.Equal(200, (await node.GetAsync("/health/ready")).Status);
        Assert.False(node.HasLogged("will not contact its seeds"));
    }

    [Fact]
    public async Task Stays_out_and_is_not_ready_with_its_old_folder()
    {
        await using var seed = new PausableNode(Node1, _ports[0], null, MemoryStorage);
        await JoinAndLeaveAsync(seed);
        await using var node = new PausableNode(Node2, _ports[1], null, Seeds, $"--data={_folder.Path}");
        await node.Started;

        Assert.False(node.GetService<JoinDecision>().IsJoinPending);
        Assert.True(node.HasLogged("will not contact its seeds"));
        Assert.Equal(200, (await node.GetAsync("/health/live")).Status);
        (await node.GetAsync("/health/ready")).AssertProblem(503, "no longer a member", "--seeds");
    }

    private static Task WaitForPhaseAsync(PausableNode observer, MemberPhase phase) => Eventually.AssertAsync(
        () => Task.FromResult(observer.GetService<KnownMembers>().GetPhase(Node2) == phase), $"node-2 is {phase}");

    private async Task JoinAndLeaveAsync(PausableNode seed)
    {
        await seed.Started;
        await using var node = new PausableNode(Node2, _ports[1], null, Seeds, $"--data={_folder.Path}");
        await node.Started;
        await node.WaitForLogAsync("node-2 is a member of the cluster.");
        await WaitForPhaseAsync(seed, MemberPhase.Joined);

        var host = seed.GetService<NodeHost>();
        NodeCommand[] commands = [new NodeCommand.StageLeave(0, Node2), new NodeCommand.CommitPlan(0)];
        foreach (var command in commands)
        {
            Assert.IsNotType<CommandAnswer.Refused>(await host.SendCommandAsync(command, CancellationToken.None));
        }

        await WaitForPhaseAsync(seed, MemberPhase.Removed);
        await WaitForPhaseAsync(node, MemberPhase.Removed);
        (await node.GetAsync("/health/ready")).AssertProblem(503, "no longer a member");
    }
}
