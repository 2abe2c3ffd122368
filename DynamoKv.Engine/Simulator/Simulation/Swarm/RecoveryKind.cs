namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>The events after which a cluster copies many rows.</summary>
internal enum RecoveryKind
{
    /// <summary>A member restarts with an empty disk.</summary>
    Rebuild,

    /// <summary>A member returns, and fallback nodes hold the writes that it missed.</summary>
    Hints,

    /// <summary>A member returns, and only anti-entropy can bring the writes that it missed.</summary>
    CatchUp,

    Join,

    Leave,
}
