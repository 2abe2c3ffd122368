// Reads the disk of a simulated node.
using DynamoKv.Engine.Listings;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

internal sealed partial class SimulatedNode
{
    /// <summary>Reads the disk. The result is valid only until the node starts or stops.</summary>
    public DiskInspector Disk => new(world, id, _disk, DiskFaults);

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
            ? DiskReader.CopyOf(id, Disk.ReadRows(), Disk.ReadHints())
            : node.Disk;
        return scan.Complete(step => step.Read(disk, node.Scope.Options.VersionRules));
    }
}
