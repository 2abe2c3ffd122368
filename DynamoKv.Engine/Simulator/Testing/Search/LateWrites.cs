using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Aims a write that its client has given up on at the later requests for the same key.</summary>
/// <remarks>
/// A late write has an old context, so it creates siblings even if the program sends one request at a time. Its arrival
/// decides which read sees the siblings, and in what order. The gap between a read and its write lasts milliseconds,
/// and a random delay of seconds almost never hits it, so the gaps are taken from a run that delayed the same write.
/// </remarks>
internal sealed class LateWrites
{
    private const int MaxRuns = 32;
    private const int MaxGaps = 64;

    // A delay appears in the story, so it has no more digits than it needs.
    private const long ResolutionTicks = 100 * TimeSpan.TicksPerMicrosecond;

    private readonly List<(WorldCase Case, Gap[] Gaps)> _runs = [];

    public bool IsEmpty => _runs.Count == 0;

    /// <summary>Keeps a passing run if its only fault is a late write, and other writes to the key follow.</summary>
    public void Learn(WorldCase worldCase, WorldRunResult result)
    {
        if (worldCase is not { File.Faults: [], ClientFaults: [{ Kind: ClientFaultKind.DelayRequest } fault] }
            || result.Attempts.FirstOrDefault(one => (one.Client, one.Number) == (fault.Client, fault.Request))
                is not { Operation: not OperationKind.Get, Outcome: AttemptOutcome.Abandoned } late)
        {
            return;
        }

        var later = result.Attempts
            .Where(one => one.Key == late.Key && one.SentAt >= late.EndedAt && !(one.SentAt >= result.SettledAt))
            .ToList();
        Gap[] gaps =
        [
            .. later.Zip(later.Skip(1))
                .Where(pair => Conflicts(late.Request!, pair.Second.Request!))
                .Select(pair => new Gap(pair.First.SentAt - late.SentAt, pair.Second.SentAt - late.SentAt))
                .Where(gap => gap.To < Latency.Longest)
                .Take(MaxGaps),
        ];
        if (gaps.Length > 0)
        {
            // One run per write keeps the choice even.
            _runs.RemoveAll(run => run.Case.ClientFaults[0] with { Delay = fault.Delay } == fault);
            _runs.Add((worldCase, gaps));
            _runs.RemoveRange(0, Math.Max(0, _runs.Count - MaxRuns));
        }
    }

    /// <summary>Returns an earlier case, changed so that its late write arrives just before another write.</summary>
    public WorldCase Aim(DeterministicRandom random)
    {
        var (parent, gaps) = _runs[random.NextInt32(_runs.Count)];
        var (from, to) = gaps[random.NextInt32(gaps.Length)];

        // An arrival early in the gap would still be visible to the read, and the next write would supersede it.
        var ticks = (to - ((to - from) * random.NextDouble() / 2)).Ticks;
        var delay = TimeSpan.FromTicks(ticks - (ticks % ResolutionTicks));
        return parent with { ClientFaults = [parent.ClientFaults[0] with { Delay = delay }] };
    }

    // Equal siblings, such as a write and its retry, cannot expose a wrong merge.
    private static bool Conflicts(ClientRequest late, ClientRequest other) => (late, other) switch
    {
        (ClientRequest.Put first, ClientRequest.Put second) =>
            !first.Content.Value.Span.SequenceEqual(second.Content.Value.Span),
        _ => other.Kind != OperationKind.Get && other.Kind != late.Kind,
    };

    /// <summary>The delays with which the late write arrives between a write and the request before it.</summary>
    private readonly record struct Gap(TimeSpan From, TimeSpan To);
}
