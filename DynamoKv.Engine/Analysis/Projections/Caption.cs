// A plain-language caption for an event in a run.

namespace DynamoKv.Engine.Projections;

/// <summary>The category of a caption, which a page shows as an icon and a label.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum CaptionTone
{
    Request,

    Progress,

    Success,

    /// <summary>An operation failed, or its outcome is unknown.</summary>
    Trouble,

    Fault,

    /// <summary>A fault was healed or data was repaired.</summary>
    Mended,
}

/// <summary>
/// A plain-language description of a log entry. <c>Operation</c> is the client operation that the entry belongs to, or
/// null if there is none.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Caption(long EventNumber, Instant At, CaptionTone Tone, string Text, OperationId? Operation)
{
    /// <summary>The node that the caption describes, or null for a client or simulator event.</summary>
    public NodeId? Node { get; init; }

    /// <summary>The sender and receiver of a lost message that belongs to no known request; otherwise, null.</summary>
    internal (NodeId Sender, NodeId Receiver)? UndeliveredRoute { get; init; }

    /// <summary>True if the caption describes the response that the entry node sent to the client.</summary>
    internal bool IsResponse { get; init; }

    /// <summary>The caption text, with delimiters around each stored value that it quotes.</summary>
    internal string MarkedText { get; init; } = Text;

    /// <summary>The caption split into plain text and stored values, which the UI styles differently.</summary>
    public ImmutableArray<CaptionPart> Parts => CaptionPart.Split(MarkedText);

    /// <summary>True if the caption describes background traffic that no client requested.</summary>
    public bool IsBackground { get; init; }
}
