using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>Tests that an interrupted join leaves no staged plan behind to block other joins.</summary>
public sealed class InterruptedJoinTests
{
    [Fact]
    public async Task Join_completes_even_if_the_caller_cancels()
    {
        using var stores = new MemoryStoreFactory();
        using var host = CreateHost(stores, options: WithFounders(Node1));
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        using var cancellationSource = new CancellationTokenSource();
        using var desk = new JoinHandler(new InterruptingHost(host, cancellationSource.CancelAsync));

        var joinRequest = new JoinRequest(Node2.Value, "http://node-2", 8).Encode();
        await WithTimeout(desk.AnswerAsync(Node2, JoinRequest.Subject, joinRequest, cancellationSource.Token));
        var membership = await WithTimeout(host.LookAsync(node => node.Snapshot().Membership, CancellationToken.None));

        Assert.True(cancellationSource.IsCancellationRequested);
        Assert.Null(membership.Plan);
        Assert.Equal(MemberPhase.Joining, membership.Members.Single(member => member.Record.Id == Node2).Record.Phase);
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task Join_interrupted_by_a_busy_member_succeeds_on_retry()
    {
        using var stores = new MemoryStoreFactory();
        using var host = CreateHost(stores, options: WithFounders(Node1));
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        using var busy = new JoinHandler(new InterruptingHost(host, () => throw new NodeBusyException("The node is busy.")));
        using var idle = new JoinHandler(host);
        var joinRequest = new JoinRequest(Node2.Value, "http://node-2", 8).Encode();

        var first = JoinResponse.Decode((await WithTimeout(busy.AnswerAsync(Node2, JoinRequest.Subject, joinRequest, CancellationToken.None))).Span);
        var second = JoinResponse.Decode((await WithTimeout(idle.AnswerAsync(Node2, JoinRequest.Subject, joinRequest, CancellationToken.None))).Span);

        Assert.Equal((JoinOutcome.Wait, JoinOutcome.Accepted), (first!.Outcome, second!.Outcome));
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task A_join_is_deferred_when_another_join_commits_first()
    {
        using var stores = new MemoryStoreFactory();
        using var host = CreateHost(stores, options: WithFounders(Node1));
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        var other = MemberRecord.Founder(new RingMember(Node3, 8)) with { Phase = MemberPhase.Joining, ChangedAt = new Instant(1), Stays = [] };
        using var desk = new JoinHandler(new InterruptingHost(host, () => Task.FromResult(host.TryReceive(Node3, new Message.Gossip(MembershipView.Of([other]))))));
        var joinRequest = new JoinRequest(Node2.Value, "http://node-2", 8).Encode();

        var response = JoinResponse.Decode((await WithTimeout(desk.AnswerAsync(Node2, JoinRequest.Subject, joinRequest, CancellationToken.None))).Span);

        Assert.Equal(JoinOutcome.Wait, response?.Outcome);
        Assert.EndsWith("waiting for node-3.", response?.Sentence, StringComparison.Ordinal);
        await WithTimeout(host.StopAsync());
    }

    /// <summary>Wraps a node host and runs a callback between the first and the second command.</summary>
    private sealed class InterruptingHost(NodeHost host, Func<Task> interrupt) : INodeHost
    {
        private int _commandCount;

        public NodeId Id => host.Id;

        public NodeOptions Options => host.Options;

        public string? Trouble => host.Trouble;

        public bool TryReceive(NodeId sender, Message message) => host.TryReceive(sender, message);

        public Task<ClientResponse> SubmitAsync(Func<OperationId, ClientRequest> request, CancellationToken cancellation) =>
            host.SubmitAsync(request, cancellation);

        public async Task<CommandAnswer> SendCommandAsync(Func<long, NodeCommand> command, CancellationToken cancellation)
        {
            if (++_commandCount == 2)
            {
                await interrupt();
            }

            return await host.SendCommandAsync(command, cancellation);
        }

        public Task<T> LookAsync<T>(Func<DynamoNode, T> look, CancellationToken cancellation) =>
            host.LookAsync(look, cancellation);

        public IDisposable Listen(Action<TracedStep> listener) => host.Listen(listener);
    }
}
