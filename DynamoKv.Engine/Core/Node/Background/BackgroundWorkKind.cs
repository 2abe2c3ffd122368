namespace DynamoKv.Engine.Node.Background;

/// <summary>The kinds of background work that share the rate allowed by admission control.</summary>
internal enum BackgroundWorkKind
{
    Handoff,
    AntiEntropy,

    /// <summary>Range transfers and the cleanup of orphaned rows, which never run at the same time.</summary>
    Transfer,
    Reaping,
}
