// What the disk of a simulated node holds, whether or not its process runs.

namespace DynamoKv.Engine.Simulation.Runtime;

internal sealed partial class SimulatedNode
{
    /// <summary>What the disk holds, committed rows only, in key order.</summary>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> ReadRows()
    {
        if (_disk is not null)
        {
            return _disk.ReadCommitted();
        }

        using var store = world.Stores.Open(id);
        return [.. store.Scan(null, int.MaxValue).Where(row => !DiskFaults.IsFlipped(row.Key))];
    }

    /// <summary>One of those rows; empty: there is none.</summary>
    public SiblingSet ReadRow(Key key)
    {
        if (_disk is not null)
        {
            return _disk.ReadCommitted(key);
        }

        using var store = world.Stores.Open(id);
        return DiskFaults.IsFlipped(key) ? SiblingSet.Empty : store.Read(key).Versions;
    }

    /// <summary>What the disk keeps for others.</summary>
    public IReadOnlyList<Hint> ReadHints()
    {
        if (_disk is not null)
        {
            return _disk.ReadCommittedHints();
        }

        using var store = world.Stores.Open(id);
        return [.. store.HintTargets.SelectMany(kept => store.HintsFor(kept.Target, int.MaxValue))];
    }
}
