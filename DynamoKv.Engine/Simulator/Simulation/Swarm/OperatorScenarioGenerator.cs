namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Adds what operators do to a standard run: restoring a snapshot of one disk, of several or of all, or starting empty
/// nodes with a longer founders list. The run has no other disk loss and no membership change.
/// </summary>
internal sealed class OperatorScenarioGenerator(SwarmRandom random, ImmutableArray<NodeId> nodes)
{
    private const int KeyCount = 16;
    private long _lastOperationNumber = 1000; // Above the numbers that the standard run uses.

    public static SwarmPlan Generate(ulong seed)
    {
        var scenario = SwarmPlan.Generate(seed, VersionMode.Dotted).Scenario;
        var random = new SwarmRandom(new DeterministicRandom(seed).Stream("operators"));
        ImmutableArray<NodeId> nodes = [.. scenario.Members.Select(member => member.Id)];
        var generator = new OperatorScenarioGenerator(random, nodes);
        var node = generator.EnableReapingAndRebuilds(scenario.Node);

        // Reaping needs every member, so half of the runs keep only the standard run's requests and clock faults.
        var isQuiet = random.NextBool(0.5);
        var standard = scenario.Timeline.Where(one => generator.KeepsDisksAndRing(one.Action)
            && (!isQuiet || one.Action is RequestAction or ClockAction or HealAction));
        var operations = random.NextBelow(8) switch
        {
            0 => generator.StartWithOtherFounders(scenario.Members),
            1 => generator.Restore(random.PickSubset(nodes)),
            2 or 3 => generator.Restore(nodes),
            _ => generator.Restore([random.Pick(nodes)]),
        };
        if (new DeterministicRandom(seed).Stream("absent members").NextBool(0.3))
        {
            operations = generator.RestoreWithAbsentMembers();
        }

        scenario = scenario with { Node = node, Timeline = [.. standard, .. generator.WriteKeys(), .. operations] };
        var expectations = SwarmPlan.GetExpectations(node) with
        {
            FixedMembers = nodes,
            HasWrongClocks = scenario.Timeline.Any(one => one.Action is ClockAction),
        };
        return new SwarmPlan(scenario, expectations)
        {
            RequiredFeatures = ProtocolFeatures.ReplicaRebuild | ProtocolFeatures.ClockChecks,
        };
    }

    private NodeOptions EnableReapingAndRebuilds(NodeOptions node) => node with
    {
        Gossip = (node.Gossip ?? new() { Seeds = [nodes[0]] }) with { Every = random.NextMilliseconds(40, 100) },
        AntiEntropy = node.AntiEntropy ?? new() { Every = Milliseconds(200), AnswerWithin = Milliseconds(200) },
        Reaping = new() { Grace = Milliseconds(200), Every = Milliseconds(200), Settle = Milliseconds(300) },
        BufferedWrites = null,
    };

    private bool KeepsDisksAndRing(ScenarioAction action) => action switch
    {
        CrashAction crash => crash.Loss != CrashLoss.Disk && nodes.Contains(crash.Node),
        RestartAction restart => nodes.Contains(restart.Node),
        ResumeAction resume => nodes.Contains(resume.Node),
        _ => action is not (BitFlipAction or StartNodeAction or JoinAction or LeaveAction),
    };

    // Each key is written, and is then kept, deleted, or overwritten by a value that expires.
    private IEnumerable<TimedAction> WriteKeys()
    {
        for (var number = 1; number <= KeyCount; number++)
        {
            var key = GetKey(number);
            var (at, value, options) = (At(20, 500), WriteContent.Text(key.Text), RequestOptions.None);
            yield return Send(at, id => new ClientRequest.Put(id, key, options, value, null, OnlyIfAbsent: false));
            var expiring = value with { TimeToLive = random.NextMilliseconds(20, 300) };
            if (number % 3 != 0)
            {
                yield return Send(at + random.NextMilliseconds(100, 900), id => number % 3 == 1
                    ? new ClientRequest.Delete(id, key, options, Context: null)
                    : new ClientRequest.Put(id, key, options, expiring, null, OnlyIfAbsent: false));
            }
        }
    }

    // The snapshots are taken at different times. All of the nodes stop before the first one starts again.
    private IEnumerable<TimedAction> Restore(IReadOnlyList<NodeId> restored, Instant? at = null)
    {
        var (stop, latestSnapshot) = (at ?? At(1600, 2900), random.Pick([700, 1500]));
        foreach (var node in restored)
        {
            var snapshot = new RollbackAction($"snapshot-{node}", node);
            yield return new TimedAction(At(200, latestSnapshot), snapshot);
            yield return new TimedAction(stop, new CrashAction(node, CrashLoss.Unsynced));
            yield return new TimedAction(stop + TimeSpan.FromMicroseconds(1), new HealAction(snapshot.Fault));
            yield return new TimedAction(stop + random.NextMilliseconds(1, 99), new RestartAction(node));
        }
    }

    // Some members stay down long enough to be presumed lost, while clients read the keys that are being audited.
    private IEnumerable<TimedAction> RestoreWithAbsentMembers()
    {
        var (stop, absent) = (At(1500, 1900), random.PickSubset(nodes));
        var present = nodes.RemoveRange(absent);
        var restored = random.NextBool(0.4) ? present : [random.Pick(present)];
        foreach (var action in Restore(restored, stop))
        {
            yield return action;
        }

        foreach (var node in absent)
        {
            yield return new TimedAction(stop, new CrashAction(node, CrashLoss.Unsynced));
            yield return new TimedAction(At(2900, 2990), new RestartAction(node));
        }

        foreach (var key in Enumerable.Range(1, KeyCount).Select(GetKey))
        {
            yield return Send(At(2000, 2990), id => new ClientRequest.Get(id, key, RequestOptions.None));
        }
    }

    private IEnumerable<TimedAction> StartWithOtherFounders(ImmutableArray<RingMember> members)
    {
        var added = members.Take(random.NextInRange(1, 3)).Select(one => one with { Id = new($"x{one.Id}") }).ToList();
        return added.Select(one =>
            new TimedAction(At(800, 2500), new StartNodeAction(one.Id) { Founders = members.AddRange(added) }));
    }

    private TimedAction Send(Instant at, Func<OperationId, ClientRequest> create)
    {
        var via = random.Pick(nodes);
        return new TimedAction(at, new RequestAction(via, create(new OperationId(via, ++_lastOperationNumber))));
    }

    private Instant At(int min, int max) => Instant.After(random.NextMilliseconds(min, max));

    private static Key GetKey(int number) => Key.Of(string.Create(CultureInfo.InvariantCulture, $"old:{number}"));

    private static TimeSpan Milliseconds(int count) => TimeSpan.FromMilliseconds(count);
}
