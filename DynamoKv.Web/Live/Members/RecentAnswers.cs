namespace DynamoKv.Web.Live.Members;

/// <summary>
/// What the members have answered lately, by what their own counts grew between two questions: a trace misses what comes
/// fast, and a picture keeps few operations. One owner.
/// </summary>
internal sealed class RecentAnswers
{
    private readonly Dictionary<NodeId, (Instant At, AnswerCounts? Counts)> _last = [];
    private readonly Queue<(Instant From, Instant Until, AnswerCounts Grown)> _rises = new();

    /// <summary>A member has told its counts; null: its version does not.</summary>
    public void Add(NodeId node, Instant now, AnswerCounts? counts)
    {
        if (_last.GetValueOrDefault(node) is (var at, { } before) && counts is not null && now - at <= OperationRates.Window)
        {
            _rises.Enqueue((at, now, new(counts.Gets - before.Gets, counts.Puts - before.Puts, counts.Deletes - before.Deletes, counts.Errors - before.Errors)));
        }

        _last[node] = (now, counts);
        ForgetBefore(now);
    }

    /// <summary>A member is silent or gone, or has begun another life: it may count from nothing when it is heard again.</summary>
    public void Forget(NodeId node) => _last.Remove(node);

    /// <summary>Of the last seconds; null: members were not asked for long enough, or one does not count.</summary>
    public OperationRates? RatesAt(Instant now)
    {
        ForgetBefore(now);
        if (_rises.Count == 0 || _last.Values.Any(told => told.Counts is null))
        {
            return null;
        }

        var span = _rises.Max(rise => rise.Until) - _rises.Min(rise => rise.From);
        return span < OperationRates.Shortest ? null : new(span, Sum(one => one.Gets), Sum(one => one.Puts), Sum(one => one.Deletes), Sum(one => one.Errors));

        int Sum(Func<AnswerCounts, long> count) => (int)_rises.Sum(rise => count(rise.Grown));
    }

    private void ForgetBefore(Instant now)
    {
        while (_rises.TryPeek(out var oldest) && now - oldest.Until >= OperationRates.Window)
        {
            _rises.Dequeue();
        }
    }
}
