using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>Decides whether a cluster has recovered from its faults.</summary>
internal static class SettleCheck
{
    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan MaxInterval = TimeSpan.FromSeconds(1);

    /// <summary>Returns the wait before the next check. It grows, because most clusters settle at once.</summary>
    public static TimeSpan GetInterval(TimeSpan waited) =>
        TimeSpan.FromTicks(Math.Clamp(waited.Ticks, MinInterval.Ticks, MaxInterval.Ticks));

    /// <summary>Returns the newest placement that a running node knows, or else the initial one.</summary>
    public static Placement GetPlacement(SimulationWorld engine) =>
        engine.Membership.GetNewestPlacement()
        ?? new Placement(engine.Ring, Next: null, Epoch: 0) { Quorum = engine.Scenario.Node.Quorum };

    /// <summary>Returns a sentence about the first thing that has not settled, or null if there is none.</summary>
    public static string? FindObstacle(SimulationWorld engine)
    {
        var placement = GetPlacement(engine);
        if (placement.Next is not null)
        {
            return "A membership change is still in progress.";
        }

        List<SimulatedNode> members = [.. placement.Current.Members.Select(member => engine.GetProcess(member.Id))];
        return FindFirst(members, FindLocalObstacle)
            // Without anti-entropy, only a read can repair a replica, so waiting would not help.
            ?? (engine.Scenario.Node.AntiEntropy is null ? null : FindDivergence(engine, members, placement))
            ?? FindFirst(members, node => FindOutdatedView(node.GetSnapshot()!, placement));
    }

    private static string? FindFirst<T>(IEnumerable<T> items, Func<T, string?> find) =>
        items.Select(find).FirstOrDefault(obstacle => obstacle is not null);

    private static string? FindLocalObstacle(SimulatedNode node) =>
        !node.IsUp || node.IsPaused ? $"Node {node.Id} is not running."
        : node.Disk.ReadHints() is [var hint, ..] ? $"Node {node.Id} still has a hint for '{hint.Key}'."
        : null;

    private static string? FindDivergence(SimulationWorld engine, List<SimulatedNode> members, Placement placement) =>
        FindFirst(members.SelectMany(node => node.Disk.ReadRows()).Select(row => row.Key).Distinct(), key =>
            placement.Current.PreferenceListOf(key, placement.Quorum.N)
                .Select(replica => engine.GetProcess(replica).Disk.ReadRow(key))
                .Distinct()
                .Count() > 1
                ? $"The replicas of '{key}' have different versions."
                : null);

    private static string? FindOutdatedView(NodeSnapshot node, Placement placement)
    {
        if (node.IsRebuilding || node.Placement?.Epoch != placement.Epoch)
        {
            return $"Node {node.Self} is still catching up with the cluster.";
        }

        var unreachable = node.Membership.Present
            .Where(member => member.Status != PeerStatus.Up)
            .Select(member => member.Record.Id)
            .Concat(node.Suspects)
            .Where(placement.HasMember);
        return FindFirst(unreachable, peer => $"Node {node.Self} does not see {peer} as up.");
    }
}
