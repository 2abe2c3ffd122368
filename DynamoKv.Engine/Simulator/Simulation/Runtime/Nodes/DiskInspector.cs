using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Reads the committed contents of a simulated node's disk, whether the node is up or down.</summary>
/// <param name="openDisk">The disk of the running node, or null if the node is down.</param>
internal sealed class DiskInspector(SimulationWorld world, NodeId id, SimulatedDisk? openDisk, DiskFaults faults)
{
    /// <summary>Returns the rows in key order.</summary>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> ReadRows()
    {
        if (openDisk is not null)
        {
            return openDisk.ReadCommitted();
        }

        using var store = world.Stores.Open(id);
        return [.. store.Scan(null, int.MaxValue).Where(row => !faults.IsRowCorrupt(row.Key))];
    }

    /// <summary>Returns a row, or an empty set if the row is missing or corrupt.</summary>
    public SiblingSet ReadRow(Key key)
    {
        if (openDisk is not null)
        {
            return openDisk.ReadCommitted(key);
        }

        using var store = world.Stores.Open(id);
        return faults.IsRowCorrupt(key) ? SiblingSet.Empty : store.Read(key).Versions;
    }

    /// <summary>Returns the versions that a running node has set aside after a rollback.</summary>
    public IReadOnlyList<KeyVersions> ReadSetAsideRows() =>
        openDisk is null ? [] : [.. new SetAsideRows(openDisk).Read()];

    public IReadOnlyList<Hint> ReadHints()
    {
        if (openDisk is not null)
        {
            return openDisk.ReadCommittedHints();
        }

        using var store = world.Stores.Open(id);
        return [.. store.HintTargets.SelectMany(kept => store.HintsFor(kept.Target, int.MaxValue))];
    }
}
