// The outcome for one element of a set.
namespace DynamoKv.Engine.Checking.Histories.Accounting;

/// <summary>The outcome for an element that was added to a set.</summary>
internal enum ElementFate
{
    /// <summary>The element eventually appears in every read.</summary>
    Stable,

    /// <summary>The element was in the set, but the final reads do not return it.</summary>
    Lost,

    /// <summary>No read started after the element was known to be in the set.</summary>
    NeverRead,
}

/// <summary>The outcome for one element of a set.</summary>
/// <param name="Adds">The operations that added the element, including retries.</param>
/// <param name="IsAcknowledged">True if any of the adds was acknowledged.</param>
/// <param name="Latency">
/// The time from when the element was known to be present until the last read that missed it (if stable) or returned it
/// (if lost). Never negative.
/// </param>
/// <param name="LastAbsent">The last read that did not return the element, or null.</param>
internal sealed record SetElement(
    Key Key, string Element, ImmutableArray<HistoryRow> Adds, bool IsAcknowledged, ElementFate Fate, TimeSpan Latency, HistoryRow? LastAbsent);
