namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Records when a simulated node rebuilt an empty disk from its peers.</summary>
internal sealed class RebuildTimes
{
    /// <summary>The start of each rebuild and its end, which is null if it did not finish.</summary>
    public List<(Instant From, Instant? Until)> All { get; } = [];

    public void Begin(Instant now) => All.Add((now, null));

    public void OnCommitted(DynamoNode node, Instant now)
    {
        if (All is [.., (var from, null)] && node.Scope.Placement is not null && !node.IsRebuilding)
        {
            All[^1] = (from, now);
        }
    }
}
