using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

/// <summary>The definitions of the checks, evaluated by trying every order or combination of operations.</summary>
internal sealed class BruteForceChecks
{
    private readonly CoarseClockOperation[] _writes;
    private readonly CoarseClockOperation[] _reads;

    public BruteForceChecks(CoarseClockHistory history)
    {
        CoarseClockOperation[] initial = history.Initial is null ? []
            : [new(-1, -1, "write", -1) { Value = history.Initial, End = -1, Outcome = HistoryOutcome.Ok }];
        _writes = [.. initial, .. history.Operations.Where(one => !one.IsRead && one.Outcome != HistoryOutcome.Fail)];
        _reads = [.. history.Operations.Where(one => one.IsRead && one.IsOk)];
    }

    public bool IsLinearizable => CanLinearize([.. _writes, .. _reads], null);

    public bool IsRegular => _reads.All(read => IsPossible(read) && CountMissedWrites(read) == 0);

    /// <summary>True if every read returned a value that it could have seen, which the checks below require.</summary>
    public bool AreAllReadsPossible => _reads.All(IsPossible);

    public IEnumerable<int> MissedWriteCounts => _reads.Select(CountMissedWrites).Where(count => count > 0).Order();

    public int ReadYourWritesViolations =>
        _reads.Count(read => _writes.Any(write => write.Client == read.Client && Misses(read, write)));

    public int MonotonicReadsViolations => _reads.Count(read => _reads.Any(earlier =>
        earlier.Client == read.Client && earlier.Precedes(read) && earlier.Value is not null
        && _writes.Where(write => write.Value == earlier.Value).All(write => IsOlder(read, write))));

    /// <summary>The reads that start last. Any that is the last of its client can serve as the final read.</summary>
    public IEnumerable<CoarseClockOperation> FinalReads =>
        _reads.Where(read => !_reads.Any(other => read.Start < other.Start || read.Precedes(other)));

    public int CountLostWrites(CoarseClockOperation read) =>
        _writes.Count(write => write.Call != "delete" && Misses(read, write));

    public int CountUndoneDeletes(CoarseClockOperation read) =>
        _writes.Count(write => write.Call == "delete" && read.Value is not null && Misses(read, write));

    public bool HasLostElement(CoarseClockOperation read) => _writes.Any(add => !Contains(read, add.Value)
        && _writes.Concat(_reads).Any(one => Contains(one, add.Value) && one.Precedes(read)));

    public bool HasUnexpectedElement =>
        _reads.SelectMany(read => read.Value?.Split('|') ?? []).Any(value => _writes.All(add => add.Value != value));

    private static bool Contains(CoarseClockOperation operation, string? element) =>
        operation.Value?.Split('|').Contains(element) == true;

    private static bool CanLinearize(CoarseClockOperation[] remaining, string? value) =>
        remaining.All(one => !one.IsOk) || remaining.Any(next =>
            !remaining.Any(other => other.Precedes(next))
            && (next.IsRead ? next.Value == value : next.Call != "cas" || next.Expected == value)
            && CanLinearize([.. remaining.Where(other => other.Index != next.Index)], next.Value));

    private IEnumerable<CoarseClockOperation> FindSources(CoarseClockOperation read) =>
        _writes.Where(write => write.Value == read.Value && !read.Precedes(write));

    private bool IsPossible(CoarseClockOperation read) => read.Value is null || FindSources(read).Any();

    private bool IsOlder(CoarseClockOperation read, CoarseClockOperation write) =>
        FindSources(read).All(source => source.Precedes(write));

    private bool Misses(CoarseClockOperation read, CoarseClockOperation write) =>
        write.Precedes(read) && IsOlder(read, write);

    private int CountMissedWrites(CoarseClockOperation read) => _writes.Count(write => Misses(read, write));
}
