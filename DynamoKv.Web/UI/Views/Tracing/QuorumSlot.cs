using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>One slot of a <see cref="QuorumMeter"/>: a node that the coordinator contacted.</summary>
/// <param name="IsFilled">True if the node's response counts toward the quorum.</param>
/// <param name="Outcome">What the node did, such as "stored". Empty if it returned current values.</param>
public sealed record QuorumSlot(NodeId Node, bool IsFilled, string Outcome)
{
    /// <summary>The primary replica that this fallback node replaces, or null for a primary replica.</summary>
    public NodeId? Replaces { get; init; }

    /// <summary>The values that the node returned to a read.</summary>
    public ImmutableArray<RequestValue> Values { get; init; } = [];

    /// <summary>True if another slot returned versions that supersede all of this slot's.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>True if the read is stale, and this slot has no version beyond those that the read returned.</summary>
    public bool IsPartOfStaleRead { get; init; }

    public bool IsStale => IsOutdated || IsPartOfStaleRead;

    public string? FallbackNote => Replaces is { } replica ? TextTemplate.Format(RingText.SlotFallback, replica) : null;

    /// <summary>The response in words, such as "stored", "returned milk" or "returned bread (old)".</summary>
    public string Result => Values.IsEmpty ? Outcome : TextTemplate.Format(
        RingText.SlotReturned,
        SiblingListFormatter.Format([.. Values.Select(value =>
            IsOutdated ? TextTemplate.Format(RingText.ValueLabelStale, value.Text) : value.Text)]));

    public string Description => FallbackNote is null ? $"{Node} {Result}" : $"{Node} ({FallbackNote}) {Result}";
}
