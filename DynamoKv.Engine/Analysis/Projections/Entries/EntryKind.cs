// Categories of event log entries.

namespace DynamoKv.Engine.Projections.Entries;

/// <summary>The category of an event log entry.</summary>
internal enum EntryKind
{
    Request,

    Message,

    /// <summary>A change to the rows on disk or in memory.</summary>
    Storage,

    /// <summary>Fallback nodes and hinted handoff (Dynamo paper, section 4.6).</summary>
    Handoff,

    /// <summary>Merkle tree construction and comparison (Dynamo paper, section 4.7).</summary>
    AntiEntropy,

    /// <summary>Membership, failure detection and ring changes (Dynamo paper, section 4.8).</summary>
    Membership,

    /// <summary>Key range transfers (Dynamo paper, section 4.9).</summary>
    Transfer,

    /// <summary>Node lifecycle events and injected faults.</summary>
    Fault,

    /// <summary>Tombstone reaping and the throttling of background work.</summary>
    Background,
}

/// <summary>Classifies events by <see cref="EntryKind"/>.</summary>
internal static class EntryKinds
{
    public static EntryKind Of(TraceEvent what) => what switch
    {
        TraceEvent.OfHandoff => EntryKind.Handoff,
        TraceEvent.OfAntiEntropy => EntryKind.AntiEntropy,
        TraceEvent.OfTransfer => EntryKind.Transfer,
        TraceEvent.OfMembership or TraceEvent.PeerSuspected or TraceEvent.PeerHeardAgain => EntryKind.Membership,
        TraceEvent.OfReaping or TraceEvent.BackgroundPaced => EntryKind.Background,
        TraceEvent.VersionsStored or TraceEvent.RowRemoved or TraceEvent.RowDamaged or TraceEvent.RowsFlushed
            or TraceEvent.WriteRefused or WorldEvent.BatchCommitted or WorldEvent.RowsShown or WorldEvent.KeyShown => EntryKind.Storage,
        WorldEvent.MessageSent or WorldEvent.MessageDelivered or WorldEvent.MessageDropped or WorldEvent.MessageDuplicated
            or WorldEvent.MessageSeen => EntryKind.Message,
        WorldEvent.OfClient => EntryKind.Request,
        WorldEvent.MemberFound or WorldEvent.MemberGone or WorldEvent.MemberTold => EntryKind.Membership,
        TraceEvent.Started or WorldEvent => EntryKind.Fault,
        _ => EntryKind.Request,
    };
}
