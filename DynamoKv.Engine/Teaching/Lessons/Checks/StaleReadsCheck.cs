using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>
/// Checks the number of reads since the step began, and how many were stale. A read is stale if it misses a
/// previously acknowledged write.
/// </summary>
internal sealed record StaleReadsCheck(int AtLeast, int MinStale, int? MaxStale) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"the run completes at least {FormatCount(AtLeast, "read")}, including "
        + (MaxStale is { } max ? $"at most {FormatCount(max, "stale read")}" : $"at least {FormatCount(MinStale, "stale read")}");

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment)
    {
        var (reads, stale) = Count(moment);
        return CheckResult.Now(reads >= AtLeast && stale >= MinStale && stale <= (MaxStale ?? int.MaxValue), moment);
    }

    internal override string Observe(LessonMoment moment) => Count(moment) is var (reads, stale) && reads > 0
        ? $"{FormatCount(reads, "read")} succeeded, including {FormatCount(stale, "stale read")}."
        : "No read succeeded.";

    private static (int Reads, int Stale) Count(LessonMoment moment)
    {
        var reads = new RunFacts(moment.Options.VersionMode).Add(moment.Log).Operations
            .Where(operation => operation is { Kind: OperationKind.Get, State: OperationState.Succeeded }
                && operation.EnteredAt >= moment.BeganAt).ToArray();
        return (reads.Length, reads.Count(read => read.IsStale == true));
    }
}
