namespace DynamoKv.Engine.Checking.Histories.Accounting;

/// <summary>The outcomes for all elements that were added to sets.</summary>
/// <param name="Elements">Every element that may have been added, ordered by key and then by first add.</param>
/// <param name="Unexpected">The reads that returned an element that was never added.</param>
internal sealed record SetReport(ImmutableArray<SetElement> Elements, ImmutableArray<HistoryRow> Unexpected)
{
    /// <summary>Returns the number of acknowledged elements with the given outcome.</summary>
    public int Count(ElementFate fate) => Elements.Count(element => element.IsAcknowledged && element.Fate == fate);

    public int Acknowledged => Elements.Count(element => element.IsAcknowledged);

    /// <summary>The fraction of acknowledged elements that were lost, or 0 if none were acknowledged.</summary>
    public double LostShare => Acknowledged == 0 ? 0 : (double)Count(ElementFate.Lost) / Acknowledged;

    /// <summary>Returns the sorted latencies of the elements with the given outcome.</summary>
    public ImmutableArray<TimeSpan> Latencies(ElementFate fate) =>
        [.. Elements.Where(element => element.Fate == fate).Select(element => element.Latency).Order()];
}
