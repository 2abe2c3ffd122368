namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Describes overdue hints in the same words for status, health checks and the log.</summary>
internal static class OverdueHintText
{
    /// <summary>Returns null if the node has no overdue hints.</summary>
    public static string? Describe(NodeSnapshot node)
    {
        var overdue = node.Handoff.Targets.Where(hints => hints.Overdue > 0).ToList();
        if (overdue.Count == 0)
        {
            return null;
        }

        var count = CountedNoun.Format(overdue.Sum(hints => hints.Overdue), "overdue hint");
        return $"{node.Self} holds {count} for {string.Join(", ", overdue.Select(hints => hints.Target))}. "
            + "Too few replicas have confirmed these writes, so the hints may be the only copies. "
            + $"Keep the data folder of {node.Self}, and start the members that are down or free their disks. "
            + "If a member has failed permanently, use 'admin forget' or 'admin replace'.";
    }
}
