using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Hunting.Recording;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Engine.Hunting.Stories.StoryText;

namespace DynamoKv.Engine.Hunting.Stories;

/// <summary>Tells a failure as a few lines of plain English that end with the violation.</summary>
internal static class FailureStory
{
    /// <summary>The maximum number of lines. A longer story keeps the lines that matter most.</summary>
    public const int MaxLines = 16;

    private const int MaxIntroducedKeys = 2;

    /// <summary>The reasons to keep a line in an abbreviated story, from the weakest to the strongest.</summary>
    private enum Relevance
    {
        OtherKey,
        SameKey,
        Fault,
        Culprit,
    }

    /// <summary>The time after which a response counts as slow.</summary>
    public static TimeSpan LongWait { get; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Runs the failure's scenario and describes the run.</summary>
    public static ImmutableArray<StoryLine> Tell(HuntFailure failure)
    {
        using var runner = new ScenarioRunner(failure.Scenario, failure.Scenario.Seed, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);
        return Describe(failure, runner);
    }

    /// <summary>
    /// Like <see cref="Tell"/>, but yields during the run. It cannot be canceled, because a canceled hunt still shows
    /// its failure.
    /// </summary>
    public static async Task<ImmutableArray<StoryLine>> TellAsync(HuntFailure failure, HuntOptions options)
    {
        using var runner = new ScenarioRunner(failure.Scenario, failure.Scenario.Seed, new MemoryStoreFactory());
        await HuntRunner.AdvanceToEndAsync(runner, options, CancellationToken.None);
        return Describe(failure, runner);
    }

    /// <summary>Describes when each fault in a log starts and ends.</summary>
    public static ImmutableArray<StoryLine> DescribeFaults(IReadOnlyList<LogEntry> log) =>
    [
        .. FaultStory.Describe(log).Select(line =>
            new StoryLine(line.Entry.At.SinceStart, line.Text) { Event = line.Entry.Number, IsFault = true }),
    ];

    /// <summary>Returns numbered lines with aligned times and no final line break.</summary>
    public static string Format(IEnumerable<StoryLine> lines)
    {
        StoryLine[] all = [.. lines];
        var numberWidth = $"{all.Length}.".Length;
        var timeWidth = all.Select(line => FormatTime(line.At).Length).DefaultIfEmpty().Max();

        // Keys and client names come from users, and a control character could break the list or steer a terminal.
        return string.Join('\n', all.Select((line, index) =>
            $"{$"{index + 1}.".PadLeft(numberWidth)} {FormatTime(line.At).PadLeft(timeWidth)}  "
            + string.Concat(line.Text.Select(character => char.IsControl(character) ? ' ' : character))));
    }

    private static ImmutableArray<StoryLine> Describe(HuntFailure failure, ScenarioRunner runner)
    {
        var (file, verdict) = failure;
        var run = new RecordedRun(runner.Run);
        var culprits = run.GetCulprits(verdict).ToHashSet(ReferenceEqualityComparer.Instance);
        var keys = run.GetCulprits(verdict).Select(request => request.Key)
            .Concat(run.GetEvidence(verdict).Select(entry => EventSubject.KeyOf(entry.What)).OfType<Key>())
            .ToHashSet();
        var assertion = file.Assertions.First(one => one.Id == verdict.Id);
        var end = GetViolationTime(assertion, verdict, run) ?? runner.End;

        // All faults end at 'until'. That is part of the story only if the violation comes later.
        var faults = FaultStory.Describe(run.Events)
            .Where(fault => fault.Entry.At <= end && (fault.Entry.At < end || end.SinceStart != file.Until))
            .ToArray();
        Line[] lines =
        [
            // Faults get priority for only half of the lines, so that they cannot displace every request.
            .. faults.Select((fault, index) => new Line(
                fault.Entry, fault.Text, faults.Length - index <= MaxLines / 2 ? Relevance.Fault : Relevance.SameKey)),
            .. DescribeRequests(file, run, [.. faults.Select(fault => fault.Entry.Number)], request =>
                culprits.Contains(request) ? Relevance.Culprit
                : keys.Contains(request.Key) ? Relevance.SameKey
                : Relevance.OtherKey),
            .. DescribeDiscardedData(run, keys),
            .. DescribeReturningValues(run, keys),
        ];
        StoryLine[] introduction = [.. Introduce(file, keys.Count > 0 ? keys : run.Requests.Select(one => one.Key))];
        return
        [
            .. introduction,
            .. Abbreviate([.. lines.Where(line => line.Entry.At <= end)], MaxLines - introduction.Length - 1),
            new StoryLine(end.SinceStart, ViolationText.Describe(assertion, verdict, run)),
        ];
    }

    // Returns null if the violation is found only at the end of the run.
    private static Instant? GetViolationTime(Assertion assertion, AssertionVerdict verdict, RecordedRun run) =>
        assertion switch
        {
            Assertion.HintsDrained drained => Instant.After(drained.By),
            Assertion.NoLostWrites or Assertion.NoResurrection or Assertion.SetComplete or Assertion.Converged
                or Assertion.MerkleEqual or Assertion.Durable or Assertion.Eventually => null,

            // The evidence also cites the write that the read missed, which can end much later.
            Assertion.Session { Guarantee: SessionGuarantee.MonotonicReads } => run.GetCulprits(verdict)
                .Where(request => request.Kind == OperationKind.Get).Max(request => request.Ended?.At),
            _ => run.GetEvidence(verdict)
                .Concat(run.GetCulprits(verdict).Select(request => request.Ended ?? request.Sent))
                .Max(entry => (Instant?)entry.At),
        };

    private static IEnumerable<StoryLine> Introduce(ScenarioFile file, IEnumerable<Key> keys)
    {
        var (ring, quorum) = (HashRing.Build(file.Cluster.Members, file.Cluster.Ring), file.Cluster.Node.Quorum);
        var placements = keys.Distinct().Order().Take(MaxIntroducedKeys).Select(key =>
            $"The replicas of {Quote(key)} are {List(ring.PreferenceListOf(key, quorum.N).Sort())}.");
        if (string.Join(' ', placements) is { Length: > 0 } text)
        {
            var request = file.Workload?.Request ?? RequestOptions.None;
            var sizes = $"R = {request.Read ?? quorum.R} and W = {request.Write ?? quorum.W}";
            var kind = file.Cluster.Node.IsSloppy(request) ? "sloppy" : "strict";
            var mode = file.Cluster.Node.VersionMode == VersionMode.LastWriteWins ? ", and the last write wins" : "";
            yield return new StoryLine(TimeSpan.Zero, $"{text} The {kind} quorums are {sizes}{mode}.");
        }
    }

    // A request gets a second line for its result only if the order of events would otherwise be unclear.
    private static IEnumerable<Line> DescribeRequests(
        ScenarioFile file, RecordedRun run, long[] faultEvents, Func<RecordedRequest, Relevance> getRelevance)
    {
        var story = new RequestStory(file);
        foreach (var (index, request) in run.Requests.Index())
        {
            var nextFault = faultEvents.ElementAtOrDefault(~Array.BinarySearch(faultEvents, request.Sent.Number));
            var nextRequest = run.Requests.ElementAtOrDefault(index + 1)?.Sent.Number;
            if (request.Ended is { } ended
                && ((nextFault > 0 && nextFault < ended.Number)
                    || (nextRequest < ended.Number && ended.At - request.Sent.At >= LongWait)))
            {
                yield return new Line(request.Sent, story.DescribeStart(request), getRelevance(request));
                yield return new Line(ended, story.DescribeEnd(request), getRelevance(request));
            }
            else
            {
                yield return new Line(request.Sent, story.DescribeWhole(request), getRelevance(request));
            }
        }
    }

    private static IEnumerable<Line> DescribeDiscardedData(RecordedRun run, HashSet<Key> keys) =>
        from entry in run.Events
        let text = entry.What switch
        {
            TraceEvent.HintDropped hint when keys.Contains(hint.Key) =>
                $"Node {entry.Node} drops its hint of {Quote(hint.Key)} for {hint.Target} without delivering it.",
            TraceEvent.RowRemoved { Reason: RemoveReason.Reaped } row when keys.Contains(row.Key) =>
                $"Node {entry.Node} reaps the tombstone of {Quote(row.Key)}.",
            _ => null,
        }
        where text is not null
        select new Line(entry, text, Relevance.SameKey);

    // Finds the first node that stores a value again after it has reaped the value's tombstone.
    private static IEnumerable<Line> DescribeReturningValues(RecordedRun run, HashSet<Key> keys)
    {
        var (held, reaped) = (new Dictionary<(NodeId?, Key), VectorClock>(), new Dictionary<Key, VectorClock>());
        foreach (var entry in run.Events)
        {
            if (entry.What is TraceEvent.RowRemoved { Reason: RemoveReason.Reaped } row && held.Remove((entry.Node, row.Key), out var clock))
            {
                reaped[row.Key] = clock.Merge(reaped.GetValueOrDefault(row.Key, VectorClock.Empty));
            }
            else if (entry.What is TraceEvent.VersionsStored stored && keys.Contains(stored.Key))
            {
                held[(entry.Node, stored.Key)] = stored.Versions.Context;
                if (reaped.TryGetValue(stored.Key, out var deleted)
                    && stored.Versions.Siblings.FirstOrDefault(one => !one.IsTombstone && deleted.Covers(one.Dot)) is { } value)
                {
                    var source = stored.Reason == StoreReason.HandedOff ? "An old hint" : "A delayed message";
                    var text = $"{source} brings '{HistoryValueLabel.Create(value.Value)}' back to node {entry.Node}, "
                        + $"which no longer has the tombstone of {Quote(stored.Key)}.";
                    return [new Line(entry, text, Relevance.Culprit)];
                }
            }
        }

        return [];
    }

    private static IEnumerable<StoryLine> Abbreviate(Line[] lines, int limit)
    {
        Line[] ranked = [.. lines.OrderByDescending(line => (line.Relevance, line.Entry.Number))];
        var kept = ranked.Length <= limit ? ranked : ranked[..(limit - 1)];
        if (ranked[kept.Length..].MinBy(line => line.Entry.Number) is { } firstOmitted)
        {
            var count = (ranked.Length - kept.Length).ToString("N0", CultureInfo.InvariantCulture);
            kept = [.. kept, firstOmitted with { Text = $"({count} less relevant events are omitted.)" }];
        }

        return kept.OrderBy(line => line.Entry.Number)
            .Select(line => new StoryLine(line.Entry.At.SinceStart, line.Text));
    }

    private sealed record Line(LogEntry Entry, string Text, Relevance Relevance);
}
