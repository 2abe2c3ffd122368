namespace DynamoKv.Engine.Node.Handoff;

/// <summary>The decisions in which <see cref="PlainHintPolicy"/> and <see cref="SafeHintPolicy"/> differ.</summary>
internal interface IHintPolicy
{
    /// <inheritdoc cref="QuorumCounter.CountsEachReplicaOnce"/>
    bool CountsEachReplicaOnce { get; }

    /// <summary>True if a write fails when the entry node that coordinates it cannot store its own hint.</summary>
    bool RequiresEntryNodeHint { get; }

    /// <summary>True if this node accepts the hints that other nodes deliver to it.</summary>
    bool AcceptsDeliveries { get; }

    /// <summary>True if the pending membership change waits until this node has no hints left.</summary>
    bool IsHandingOffAllHints { get; }

    /// <summary>True if a membership change waits until each leaving member has no hints left.</summary>
    bool AwaitsLeavingMembers { get; }

    /// <summary>The maximum number of hints in flight to one target.</summary>
    int Window { get; }

    /// <summary>True if the window is refilled once half of it is acknowledged, instead of after every hint.</summary>
    bool DeliversInBatches { get; }

    /// <summary>Returns the size with which a hint counts against the bytes in flight.</summary>
    long GetSize(Hint hint);

    /// <summary>Returns the reason to refuse a hint from a write or a read repair, or null to store it.</summary>
    /// <param name="known">The stored hint that <paramref name="hint"/> would replace, if any.</param>
    string? FindRefusalReason(Hint? known, Hint hint);

    /// <summary>Called after each hint that is stored for a target.</summary>
    void DropExcessHints(NodeId target);

    /// <summary>Called at each delivery interval, for each target that has hints.</summary>
    void DropOldHints(NodeId target);
}
