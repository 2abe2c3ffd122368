using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Checking.SwarmInvariants;
using DynamoKv.Engine.Simulation.Swarm;
using DynamoKv.Tests.Simulation;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Checking;

/// <summary>
/// Reproduces the known limitations of a membership change that proceeds without an unreachable owner. To show that
/// the invariant exempts nothing else, each test of a violation changes one fact in the log of an exempt run.
/// </summary>
public sealed class UnreachableOwnerTests : IDisposable
{
    private const string Fault = "isolation";

    private static readonly NodeOptions Options = new()
    {
        Gossip = new GossipOptions { Every = Ms(200), Seeds = [.. FiveNodeScenario.Members.Select(one => one.Id)] },
    };

    private readonly SimulationRun _run = StartRun(FiveNodeScenario with { Node = Options });
    private readonly NodeId _owner, _peer;
    private readonly NodeId _newcomer = new("F");

    // The newcomer has enough tokens to displace the last replica in the preference list.
    public UnreachableOwnerTests() => (_peer, _owner) = (_run.GetCartReplicas()[0], _run.GetCartReplicas()[2]);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Removed_member_serves_stale_reads_only_until_it_learns_of_its_removal(bool isDown)
    {
        Assert.Equal(["milk"], ReadFromRemovedMember(isDown));

        _run.RunFor(5_000);

        Assert.Equal(["eggs"], Get(_owner, quorum: 1));
        Assert.Empty(FindViolations(_run.Log));
    }

    [Fact]
    public void Stale_read_is_a_violation_if_the_member_was_not_removed()
    {
        ReadFromRemovedMember();

        Assert.Single(FindViolations(_run.Log.Where(entry => !IsRemoval(entry))));
    }

    [Fact]
    public void Stale_read_is_a_violation_if_the_member_knew_that_it_was_leaving()
    {
        ReadFromRemovedMember();
        var start = _run.Log.First(entry => entry.What is TraceEvent.MemberChanged { Phase: MemberPhase.Leaving });

        Assert.Single(FindViolations(_run.Log.Select(entry => entry == start ? entry with { Node = _owner } : entry)));
    }

    [Fact]
    public void Stale_read_is_a_violation_if_a_current_member_also_served_it()
    {
        ReadFromRemovedMember();

        Assert.Single(FindViolations(EditLast<ClientResponse.Read>(read => read with { Replicas = OwnerAndPeer })));
    }

    [Fact]
    public void Removed_member_must_return_the_writes_from_before_its_removal()
    {
        ReadFromRemovedMember();

        Assert.Single(FindViolations(EditLast<ClientResponse.Read>(read => read with { Versions = SiblingSet.Empty })));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Write_on_a_bypassed_owner_is_unreadable_only_until_it_is_handed_off(bool isJoin)
    {
        Assert.Empty(ReadAfterBypassingOwner(isJoin));

        _run.RunFor(10_000);

        Assert.Equal(["milk"], Get(_peer, quorum: 3));
        Assert.Empty(FindViolations(_run.Log));
    }

    [Fact]
    public void Write_that_a_removed_member_acknowledges_alone_is_unreadable_only_until_it_is_handed_off()
    {
        IsolateOwner();
        RemoveOwner();
        Put(_owner, "milk", quorum: 1);
        Assert.Empty(Get(_peer, quorum: 3));

        _run.Apply(new HealAction(Fault));
        _run.RunFor(10_000);

        Assert.Equal(["milk"], Get(_peer, quorum: 3));
        Assert.Empty(FindViolations(_run.Log));
    }

    [Fact]
    public void Missed_write_is_a_violation_after_the_handoff()
    {
        ReadAfterBypassingOwner();
        _run.RunFor(10_000);
        Get(_peer, quorum: 3);

        Assert.Single(FindViolations(EditLast<ClientResponse.Read>(read => read with { Versions = SiblingSet.Empty })));
    }

    [Fact]
    public void Missed_write_is_a_violation_if_the_owner_was_not_bypassed()
    {
        ReadAfterBypassingOwner();

        Assert.Single(FindViolations(_run.Log.Where(entry => !IsBypass(entry))));
    }

    [Fact]
    public void Missed_write_is_a_violation_if_only_an_earlier_change_bypassed_the_owner()
    {
        ReadAfterBypassingOwner();
        LogEntry[] earlierChange =
        [
            _run.Log[0] with { Node = _peer, What = new TraceEvent.TransferSourceReplaced(_owner, [_peer]) },
            _run.Log[0] with { Node = _owner, What = new TraceEvent.PlacementChanged(1, [_owner, _peer], []) },
        ];

        Assert.Single(FindViolations([.. earlierChange, .. _run.Log.Where(entry => !IsBypass(entry))]));
    }

    [Fact]
    public void Missed_write_is_a_violation_if_another_replica_also_acknowledged_it()
    {
        ReadAfterBypassingOwner();

        Assert.Single(FindViolations(EditLast<ClientResponse.Written>(put => put with { Replicas = OwnerAndPeer })));
    }

    [Fact]
    public void Missed_write_is_a_violation_if_the_bypassed_owner_is_still_a_replica()
    {
        ReadAfterBypassingOwner();

        Assert.Single(FindViolations(EditLast<ClientResponse.Read>(read => read with { Replicas = OwnerAndPeer })));
    }

    public void Dispose() => _run.Dispose();

    private Participation OwnerAndPeer => new([_owner, _peer], [_owner, _peer], [], [], 1);

    private static bool IsRemoval(LogEntry entry) =>
        entry.What is TraceEvent.MemberChanged { Phase: MemberPhase.Removed };

    private static bool IsBypass(LogEntry entry) => entry.What is TraceEvent.TransferSourceReplaced;

    private static IReadOnlyList<Violation> FindViolations(IEnumerable<LogEntry> log)
    {
        var (ledger, verdict) = (new CausalLedger(SwarmPlan.GetExpectations(Options)), new RunVerdict());
        var invariant = new ReadsSeeAcknowledgedWrites(ledger, verdict);
        foreach (var entry in log)
        {
            ledger.ProcessEvent(entry);
            invariant.CheckEvent(entry);
        }

        return verdict.Violations;
    }

    private IEnumerable<LogEntry> EditLast<TResponse>(Func<TResponse, TResponse> edit)
        where TResponse : ClientResponse
    {
        var last = _run.Log.Last(entry => entry.What is TraceEvent.ClientAnswered { Response: TResponse });
        var edited = new TraceEvent.ClientAnswered(edit((TResponse)((TraceEvent.ClientAnswered)last.What).Response));
        return _run.Log.Select(entry => entry.Number == last.Number ? entry with { What = edited } : entry);
    }

    private string[] ReadFromRemovedMember(bool isDown = false)
    {
        Put(_peer, "milk", quorum: 3);
        if (isDown)
        {
            _run.Apply(new CrashAction(_owner, CrashLoss.Memory));
        }
        else
        {
            IsolateOwner();
        }

        RemoveOwner();
        Put(_peer, "eggs", quorum: 3);
        _run.Apply(isDown ? new RestartAction(_owner) : new HealAction(Fault));
        return Get(_owner, quorum: 1);
    }

    private string[] ReadAfterBypassingOwner(bool isJoin = true)
    {
        _run.Apply(new StartNodeAction(_newcomer));
        _run.RunFor(1_000);
        IsolateOwner();
        Put(_owner, "milk", quorum: 1);
        _run.Apply(isJoin ? new JoinAction(_newcomer, Tokens: 256) : new LeaveAction(_owner));
        _run.RunFor(20_000);
        _run.Apply(new HealAction(Fault));
        for (var round = 0; round < 200 && !_run.GetEvents<TraceEvent.ChangeCompleted>().Any(); round++)
        {
            _run.RunFor(100);
        }

        _run.RunFor(1_000); // The change spreads, but the handoff starts only after two seconds.
        Assert.DoesNotContain(_owner, _run.GetCartReplicas());
        return Get(_peer, quorum: 3);
    }

    private void IsolateOwner() =>
        _run.Apply(new PartitionAction(Fault, [[_owner], [.. _run.Nodes.Where(node => node != _owner)]]));

    private void RemoveOwner()
    {
        _run.Apply(new LeaveAction(_owner));
        _run.RunFor(20_000);
        Assert.Contains(_run.Log, IsRemoval);
    }

    private void Put(NodeId via, string value, int quorum) => Assert.IsType<ClientResponse.Written>(Send(
        via, new ClientRequest.Put(default, CartKey, new(Write: quorum), WriteContent.Text(value), null, false)));

    private string[] Get(NodeId via, int quorum)
    {
        var response = Send(via, new ClientRequest.Get(default, CartKey, new(Read: quorum)));
        return [.. Assert.IsType<ClientResponse.Read>(response).Versions.Siblings.Select(one => one.ValueAsText())];
    }

    private ClientResponse Send(NodeId via, ClientRequest request)
    {
        var id = _run.NextOperation(via);
        _run.Apply(new RequestAction(via, request with { Operation = id }));
        _run.RunFor(100);
        return _run.GetEvents<TraceEvent.ClientAnswered>().Single(one => one.Response.Operation == id).Response;
    }
}
