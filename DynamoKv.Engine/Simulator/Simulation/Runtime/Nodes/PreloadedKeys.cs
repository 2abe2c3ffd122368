namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>The keys that are on all of their replicas before the nodes start.</summary>
/// <param name="ValueBytes">The minimum size of each value.</param>
internal sealed record PreloadedKeys(ImmutableArray<Key> Keys, int ValueBytes)
{
    /// <summary>The maximum number of rows on all nodes together.</summary>
    public const int MaxRows = 500_000;

    /// <summary>The maximum size of the values in those rows.</summary>
    public const int MaxMebibytes = 128;

    /// <summary>Returns true if the replicas of some keys are within a number of rows, and the size limit.</summary>
    public static bool Fit(int keys, int replicas, int valueBytes, int maxRows) =>
        (long)keys * replicas <= maxRows && (long)keys * replicas * valueBytes <= (long)MaxMebibytes << 20;

    /// <summary>Writes the rows to the nodes' empty disks, and logs them.</summary>
    public void Store(SimulationWorld world)
    {
        var content = WriteContent.Text("preloaded".PadRight(ValueBytes, '.'));
        var (options, rules) = (world.Scenario.Node, world.Scenario.Node.VersionRules);
        var rows = world.Processes.ConvertAll(_ => new List<(Key Key, SiblingSet Versions)>());
        foreach (var (index, key) in Keys.Distinct().Index())
        {
            // A node's first incarnation is 1, so no later write repeats this dot.
            var replicas = world.Ring.PreferenceListOf(key, options.Quorum.N);
            var dot = new Dot(new VersionActor(replicas[0], 0), index + 1);
            var versions = rules.Put(SiblingSet.Empty, VectorClock.Empty, content, isTombstone: false, dot, world.Now);
            foreach (var replica in replicas)
            {
                rows[world.Nodes[replica]].Add((key, versions));
            }
        }

        foreach (var (process, own) in world.Processes.Zip(rows))
        {
            using var store = process.OpenStore();
            foreach (var (key, versions) in own)
            {
                store.Write(key, versions);
                process.Log(0, new TraceEvent.VersionsStored(null, key, versions, StoreReason.Preloaded));
            }

            store.Commit();
        }
    }
}
