namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Chooses the requests of a <see cref="ChangeTrial"/>.</summary>
/// <remarks>Most keys are not touched during the change, so neither a write nor read repair can hide a loss.</remarks>
internal sealed class ChangeWorkload(SimulationRun run, ChangeClient client)
{
    private const int ColdKeyCount = 36;
    private const int ReadKeyCount = 12;
    private const int ChangedKeyCount = 12;
    private const int MissedKeysPerMember = 3;

    private readonly DeterministicRandom _random = new DeterministicRandom(run.Scenario.Seed).Stream("requests");
    private int _roundCount;

    /// <summary>Writes the initial keys. If W &lt; N, each member also misses a few writes.</summary>
    public void Load(ImmutableArray<NodeId> members)
    {
        var keys = Name("cold", ColdKeyCount).Concat(Name("read", ReadKeyCount))
            .Concat(Name("changed", ChangedKeyCount)).Concat(Name("deleted", 4));
        Complete(keys, key => client.Put(Pick(members), key, isStrict: true));
        Complete(Name("deleted", 4), key => client.Delete(Pick(members), key, isStrict: true));
        foreach (var absent in run.Quorum.W < run.Quorum.N ? members : [])
        {
            var missed = Name($"missed-by-{absent}", 100).Select(key => (Key: key, Replicas: GetReplicas(key)))
                .Where(one => one.Replicas.Contains(absent)).Take(MissedKeysPerMember).Select(one => one.Key);
            run.Apply(new PartitionAction("gap", [[absent], members.Remove(absent)]));
            Complete(missed, key => client.Put(GetReplicas(key).Remove(absent)[0], key, isStrict: true));
            run.Apply(new HealAction("gap"));
        }
    }

    /// <summary>Sends one write and three reads, each through a random one of the given nodes.</summary>
    public void SendRound(ImmutableArray<NodeId> nodes)
    {
        var (number, isStrict) = (_roundCount / 3, _random.NextBool(0.5));
        var changed = Key.Of($"changed{number}");
        switch (_roundCount++ % 3)
        {
            case 0 when number < ChangedKeyCount && number % 2 == 0: client.Put(Pick(nodes), changed, isStrict); break;
            case 0 when number < ChangedKeyCount: client.Delete(Pick(nodes), changed, isStrict); break;
            default: client.Put(Pick(nodes), Key.Of($"new{_roundCount}"), isStrict); break;
        }

        client.Get(Pick(nodes), Key.Of($"read{_random.NextInt32(ReadKeyCount)}"), _random.NextBool(0.3));
        client.Get(Pick(nodes), Key.Of($"changed{_random.NextInt32(ChangedKeyCount)}"), isStrict: true);
        client.Get(Pick(nodes), Key.Of($"new{_random.NextInt32(_roundCount)}"), _random.NextBool(0.7));
    }

    private void Complete(IEnumerable<Key> keys, Action<Key> send)
    {
        keys.ToList().ForEach(send);
        run.RunFor(30);
        client.ProcessResponses();
        Assert.Equal(0, client.AbandonRequests());
    }

    private ImmutableArray<NodeId> GetReplicas(Key key) => run.Ring.PreferenceListOf(key, run.Quorum.N);

    private NodeId Pick(ImmutableArray<NodeId> nodes) => nodes[_random.NextInt32(nodes.Length)];

    private static IEnumerable<Key> Name(string prefix, int count) =>
        Enumerable.Range(0, count).Select(number => Key.Of($"{prefix}{number}"));
}
