// Reads the disk of a simulated node, whether the node is up or down.
using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

internal sealed partial class SimulatedNode
{
    /// <summary>Returns the committed rows in key order.</summary>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> ReadRows()
    {
        if (_disk is not null)
        {
            return _disk.ReadCommitted();
        }

        using var store = world.Stores.Open(id);
        return [.. store.Scan(null, int.MaxValue).Where(row => !DiskFaults.IsRowCorrupt(row.Key))];
    }

    /// <summary>Returns a committed row, or an empty set if the row is missing or corrupt.</summary>
    public SiblingSet ReadRow(Key key)
    {
        if (_disk is not null)
        {
            return _disk.ReadCommitted(key);
        }

        using var store = world.Stores.Open(id);
        return DiskFaults.IsRowCorrupt(key) ? SiblingSet.Empty : store.Read(key).Versions;
    }

    /// <summary>Serves a page as a real node does. Returns null if the node is down or withholds its rows.</summary>
    public RowPage? ReadRowPage(RowQuery query, ListingBudget budget)
    {
        var scan = new RowPageScan(query, budget);
        if (_node is not { } node || scan.IsWithheldBy(node))
        {
            return null;
        }

        // A real node serves pages between commits. Finding a corrupt row would start its repair, and change the run.
        var disk = _disk!.HasUncommittedWrites || DiskFaults.HasCorruptRows
            ? DiskReader.CopyOf(id, ReadRows(), ReadHints())
            : node.Disk;
        return scan.Complete(step => step.Read(disk, node.Scope.Options.VersionRules));
    }

    /// <summary>Returns the versions that a running node has set aside after a rollback.</summary>
    public IReadOnlyList<KeyVersions> ReadSetAsideRows() => _disk is null ? [] : [.. new SetAsideRows(_disk).Read()];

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
