using DynamoKv.Engine.Node.Transfers;
using DynamoKv.Tests.Storage.Backup;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Runs one <see cref="OrphanCase"/> with the protocol of real nodes, and checks the outcome.</summary>
/// <remarks>
/// Nothing may hide a loss: the routine cleanup is paused until the leave starts, and the disks of the leaving members
/// are destroyed as soon as any node reports that the change has finished.
/// </remarks>
internal sealed class OrphanTrial(OrphanCase plan, ulong seed) : IDisposable
{
    private const int Tokens = 4;
    private const int KeyCount = 12;

    private static readonly RequestOptions Strict = new(IsSloppy: false);
    private static readonly NodeId Newcomer = new("J");
    private static readonly ImmutableArray<NodeId> Founders = [.. "ABCDEFG".Select(name => new NodeId($"{name}"))];

    private readonly MemoryStoreFactory _stores = new();
    private SimulationRun _run = null!;
    private ImmutableArray<NodeId> _leaving;
    private List<Key> _orphans = [];
    private List<Key> _deleted = []; // Keys that were deleted after their rows became orphaned.

    private List<NodeId> Staying => [.. _run.Nodes.Except(_leaving).Where(_run.IsUp)];

    private bool HasLeft => Staying.Exists(
        node => _run.Inspect(node)!.Placement is { } placement && !_leaving.Any(placement.HasMember));

    /// <summary>Returns one line for each broken promise.</summary>
    public List<string> Run()
    {
        if (plan.Origin == OrphanOrigin.Restore)
        {
            RestoreIntoLargerRing();
        }
        else
        {
            MoveKeysPastIsolatedMember();
        }

        Assert.All(_orphans, key => Assert.DoesNotContain(Staying, node => Holds(node, key)));
        StartLeave();
        InjectFault();
        if (!RunUntil(() => HasLeft))
        {
            return [$"The leave never finishes. It waits for {Describe(_run.Inspect(Staying[0])!)}."];
        }

        _leaving.ToList().ForEach(node => _run.Apply(new CrashAction(node, CrashLoss.Disk)));
        return
        [
            .. from key in _orphans
               from owner in _run.Ring.PreferenceListOf(key, plan.N)
               where !Holds(owner, key)
               select $"The orphaned row of {key} did not reach {owner}.",
            .. from key in _deleted
               where Staying.Exists(node => Holds(node, key))
               select $"The deleted key {key} is back.",
        ];
    }

    public void Dispose()
    {
        _run?.Dispose();
        _stores.Dispose();
    }

    private static string Describe(NodeSnapshot status) => $"[{string.Join(", ", status.Membership.WaitingFor)}]";

    private Scenario CreateScenario(ImmutableArray<NodeId> members)
    {
        var scenario = RecoveryTrial.CreateScenario(size: 1, new Quorum(plan.N, 1, 1), seed);
        return scenario with
        {
            Members = [.. members.Select(node => new RingMember(node, Tokens))],
            Node = scenario.Node with
            {
                Gossip = scenario.Node.Gossip! with { Seeds = members },
                Transfers = scenario.Node.Transfers with { BatchKeys = 2, KeysPerSecond = 15 },
                AntiEntropy = new() { Every = TimeSpan.FromMinutes(10), Leaves = 64 },
            },
        };
    }

    private void RestoreIntoLargerRing()
    {
        _leaving = Founders[..plan.N];
        var larger = CreateScenario(Founders[..(plan.N + 4)]);
        using (var empty = StartRun(larger))
        {
            _orphans = FindKeys(key => !empty.Ring.PreferenceListOf(key, plan.N).Any(_leaving.Contains));
        }

        using var sourceStores = new MemoryStoreFactory();
        using (_run = new SimulationRun(CreateScenario(_leaving), sourceStores))
        {
            _run.RunFor(600);
            Write(_leaving[0], _orphans);
            _leaving.ToList().ForEach(node => _run.Apply(new CrashAction(node, CrashLoss.Memory)));
            foreach (var node in _leaving)
            {
                List<string> backup = [];
                using var source = sourceStores.Open(node);
                TestBackups.Write(source, backup.Add);
                TestBackups.Restore(_stores, node, backup, VersionRules.For(larger.Node.VersionMode));
                using var restored = _stores.Open(node);
                Assert.True(new TransferStateStore(restored).TrySavePaused(true));
                restored.Commit();
            }
        }

        _run = new SimulationRun(larger, _stores);
        _run.RunFor(1_500);
    }

    private void MoveKeysPastIsolatedMember()
    {
        var (members, isolated, joining) = (Founders[..5], Founders[4], Founders[5]);
        _leaving = [isolated];
        _run = new SimulationRun(CreateScenario(members), _stores);
        _run.Apply(new StartNodeAction(joining));
        _run.RunFor(600);
        Send(isolated, new NodeCommand.PauseTransfers(default));
        Send(members[0], new NodeCommand.StageJoin(default, joining, "", Tokens, null));
        var next = _run.Inspect(members[0])!.Membership.StagedRing(RingFactory.With(_run.Ring.Options))!;
        var moving = FindKeys(key => _run.Ring.PreferenceListOf(key, plan.N).Contains(isolated)
            && !next.PreferenceListOf(key, plan.N).Contains(isolated));
        (_deleted, _orphans) = (moving[..2], moving[2..]);
        Write(isolated, _deleted);

        _run.Apply(new PartitionAction("gap", [[isolated], _run.Nodes.Remove(isolated)]));
        Write(isolated, _orphans);
        Send(members[0], new NodeCommand.CommitPlan(default));
        Assert.True(RunUntil(() => _run.Inspect(members[0])!.Membership.WaitingFor.SequenceEqual([isolated])));
        _run.Apply(new HealAction("gap"));
        Assert.True(RunUntil(() => _run.Nodes.All(node => _run.Inspect(node)!.Placement!.Current.HasMember(joining))));
        Complete(members[0], _deleted, (id, key) => new ClientRequest.Delete(id, key, Strict, null));
        _run.RunFor(3_000); // The tombstones would now be reaped, if the orphaned rows did not prevent it.
        Assert.All(_deleted, key => Assert.Equal([isolated], _run.Nodes.Where(node => Holds(node, key))));
    }

    private static List<Key> FindKeys(Func<Key, bool> isOrphaned)
    {
        List<Key> keys = [.. Enumerable.Range(0, 5_000).Select(n => Key.Of($"k{n}")).Where(isOrphaned).Take(KeyCount)];
        Assert.Equal(KeyCount, keys.Count);
        return keys;
    }

    private void Write(NodeId via, List<Key> keys) =>
        Complete(via, keys, (id, key) => new ClientRequest.Put(id, key, Strict, WriteContent.Text("tea"), null, false));

    private void Complete(NodeId via, List<Key> keys, Func<OperationId, Key, ClientRequest> create)
    {
        _run.RunFor(1_500); // An isolated node coordinates its own writes once it knows that its peers are down.
        keys.ForEach(key => _run.Apply(new RequestAction(via, create(_run.NextOperation(via), key))));
        _run.RunFor(1_000);
        Assert.Equal(keys.Count, _run.TakeResponses().OfType<ClientResponse.Stored>().Count());
    }

    private void StartLeave()
    {
        var via = Staying[0];
        if (plan.Fault == OrphanFault.JoiningOwnerIsForgotten)
        {
            _run.Apply(new StartNodeAction(Newcomer));
            _run.RunFor(600);
            Send(via, new NodeCommand.StageJoin(default, Newcomer, "", Tokens * 8, null));
        }

        _leaving.ToList().ForEach(node => Send(via, new NodeCommand.StageLeave(default, node)));
        Send(via, new NodeCommand.CommitPlan(default));
        Assert.True(RunUntil(() => _leaving.All(node => _run.Inspect(node)!.Placement!.Next is not null)));
        _leaving.ToList().ForEach(node => Send(node, new NodeCommand.ResumeTransfers(default)));
    }

    // The fault starts after the first orphaned row has arrived, and hits an owner of the last one.
    private void InjectFault()
    {
        var owner = _run.Inspect(_leaving[0])!.Placement!.Next!.PreferenceListOf(_orphans.Max(), plan.N)[0];
        var receivers = plan.Fault == OrphanFault.JoiningOwnerIsForgotten ? [Newcomer] : Staying;
        RunUntil(() => HasLeft || _orphans.Exists(key => receivers.Exists(node => Holds(node, key))));
        switch (HasLeft ? OrphanFault.None : plan.Fault)
        {
            case OrphanFault.LeavingMemberRestarts:
                Interrupt([.. _leaving.Select(Crash)], [.. _leaving.Select(node => new RestartAction(node))]);
                break;
            case OrphanFault.OwnerRestarts:
                Interrupt([Crash(owner)], [new RestartAction(owner)]);
                break;
            case OrphanFault.OwnerIsCutOff:
                Interrupt([new PartitionAction("cut", [[owner], _run.Nodes.Remove(owner)])], [new HealAction("cut")]);
                break;
            case OrphanFault.OwnersAreFull:
                Interrupt(
                    [.. Staying.Select(node => new FullDiskAction($"{node}", node))],
                    [.. Staying.Select(node => new HealAction($"{node}"))]);
                break;
            case OrphanFault.OwnerIsForgotten or OrphanFault.JoiningOwnerIsForgotten:
                var lost = plan.Fault == OrphanFault.OwnerIsForgotten ? owner : Newcomer;
                Interrupt([new CrashAction(lost, CrashLoss.Disk)], []);
                Send(Staying[0], new NodeCommand.ForgetMember(default, lost, By: null));
                break;
        }

        static CrashAction Crash(NodeId node) => new(node, CrashLoss.Unsynced);
    }

    // The fault lasts long enough for every timeout, and the leave must outlast it.
    private void Interrupt(List<ScenarioAction> start, List<ScenarioAction> end)
    {
        start.ForEach(_run.Apply);
        _run.RunFor(5_000);
        Assert.False(HasLeft, "The leave finished during the fault.");
        end.ForEach(_run.Apply);
    }

    private void Send(NodeId via, NodeCommand command) =>
        Assert.Null((_run.ExecuteCommand(via, command, 0) as CommandAnswer.Refused)?.Reason);

    private bool Holds(NodeId node, Key key) => _run.ReadRow(node, key).HasLiveValue;

    private bool RunUntil(Func<bool> condition)
    {
        var deadline = _run.Now + TimeSpan.FromSeconds(60);
        while (!condition() && _run.Now < deadline)
        {
            _run.RunFor(20);
        }

        return condition();
    }
}
