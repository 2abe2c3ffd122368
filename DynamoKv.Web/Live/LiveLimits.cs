namespace DynamoKv.Web.Live;

/// <summary>What can't be done with a real cluster, and why.</summary>
internal static class LiveLimits
{
    private const string Speed = "A real cluster runs in real time, so you cannot pause, slow down or rewind it.";

    /// <summary>Why a real cluster has no other runs.</summary>
    public const string Runs = "This server is a node in a real cluster, which has only one run ('main'). To create your own runs, start a simulator.";

    /// <param name="cluster">The cluster's name.</param>
    /// <param name="self">The member whose page it is.</param>
    /// <param name="takesFaults">Whether it was started with --enable-chaos.</param>
    public static SessionLimits Of(string cluster, NodeId self, bool takesFaults) =>
        new(takesFaults ? null : Faults(self), Speed, Runs, $"This is a real cluster. Type its name ({cluster}) to confirm that you want to make changes.") { Name = cluster };

    private static string Faults(NodeId self) =>
        $"Fault injection is disabled in this real cluster because {self} was not started with --enable-chaos. Use a simulation instead.";
}
