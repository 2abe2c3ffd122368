using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Finds the waits that a p99 of successful requests hides, as when a stall leaves only a few requests.</summary>
internal sealed class LongWaits(CellImpact cell)
{
    private const double Quantile = 0.99;
    private const double Level = 0.001;
    private const int MinEarlierRequests = 20;

    // So many waits of this factor are harm even if the earlier requests are too few for the test.
    private const double PlainFactor = 10, PlainShare = 0.05;
    private const int PlainCount = 5;

    private static readonly bool[] Kinds = [false, true];

    /// <summary>Returns the value to show in place of a p99, or null if the p99 describes the worst period.</summary>
    /// <param name="areFailuresMarked">True if the table already shows the harm of the failed requests.</param>
    public ImpactValue? Find(ImpactValue p99, bool areFailuresMarked)
    {
        var metric = p99.Harm.GetMetric();
        var floor = p99.Value ?? cell.Before?[p99.Harm]?.Value ?? 0;
        var candidates =
            from period in ListPeriods()
            let wait = GetLongest(period, metric.IsForWrites)
            where wait > floor
            let isMarked = PeriodPieces.HasEnoughRequests(period, metric)
                ? !areFailuresMarked && !p99.IsMarked && IsPlainHarm(period, metric.IsForWrites)
                : IsBeyondChance(period, metric.IsForWrites)
            let extended = PeriodPieces.Extend(period, cell.Periods, metric)
            where isMarked || (!p99.IsMarked && !PeriodPieces.HasEnoughRequests(extended, metric))
            orderby isMarked descending, wait descending, period.Seconds
            select new ImpactValue(p99.Harm)
            {
                Value = wait,
                Period = period.Id,
                LastPiece = period.LastPiece,
                Seconds = period.Seconds,
                Before = cell.Before?[p99.Harm]?.Value,
                LongestWait = new LongestWait(p99, isMarked),
            };
        return candidates.FirstOrDefault();
    }

    private static double GetLongest(PeriodImpact period, bool isPut) =>
        ListWaits(period, isPut).Max(waits => waits.Total == 0 ? 0 : waits.GetQuantile(1));

    private static PooledLatencies[] ListWaits(PeriodImpact period, bool isPut) =>
        [period.GetLatencies(isPut), period.GetFailedWaits(isPut)];

    // A fault's requests can be too few in each piece, but enough in all of them.
    private IEnumerable<PeriodImpact> ListPeriods() => cell.Periods
        .Where(period => period.Id.Kind is not (RunPeriod.All or RunPeriod.Before))
        .SelectMany(period => period.Id.Piece == 1
            ? [period, PeriodPieces.ExtendTo(period, cell.Periods, int.MaxValue)]
            : new[] { period });

    private bool IsPlainHarm(PeriodImpact period, params bool[] kinds) => cell.Before is { } before
        && Count(period, PlainFactor, kinds) is { Hits: >= PlainCount } waits
        && waits.Share >= Math.Max(PlainShare, 2 * Count(before, PlainFactor, kinds).Share);

    // Reads and writes are tested together, because a stalled client waits for whichever it happened to send.
    private bool IsBeyondChance(PeriodImpact period, bool isPut)
    {
        if (cell.Before is not { } before || Count(period, factor: 2, isPut) is not { Share: > 1 - Quantile })
        {
            return false;
        }

        // Without harm, each long wait falls in the period in proportion to the period's share of the requests.
        var (slow, earlier) = (Count(period, factor: 2, Kinds), Count(before, factor: 2, Kinds));
        var share = (double)slow.Trials / (slow.Trials + earlier.Trials);
        return IsPlainHarm(period, Kinds)
            || (slow.Share > 2 * earlier.Share && BinomialTail.TwoSided(slow.Hits, slow.Hits + earlier.Hits, share) < Level);
    }

    /// <summary>Counts the requests that waited for a multiple of the earlier p99 of their kind.</summary>
    private Proportion Count(PeriodImpact period, double factor, params bool[] kinds)
    {
        var counts = default(Proportion);
        foreach (var isPut in kinds)
        {
            // With fewer than 100 latencies, this is the longest one.
            var earlier = cell.Before!.GetLatencies(isPut);
            foreach (var waits in earlier.Total < MinEarlierRequests ? [] : ListWaits(period, isPut))
            {
                var limit = Math.Max(0, (factor * earlier.GetQuantile(Quantile)) - 0.001);
                counts += new Proportion(waits.CountAbove(limit), waits.Total);
            }
        }

        return counts;
    }
}
