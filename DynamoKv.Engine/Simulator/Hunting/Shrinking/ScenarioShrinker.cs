using DynamoKv.Engine.Hunting.Recording;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Hunting.Shrinking;

/// <summary>
/// Reduces a failing scenario to a small one that violates the same assertion. It never changes the assertion, the
/// protocol settings, the request options or the retry policy, and it never shortens the settle time.
/// </summary>
internal static class ScenarioShrinker
{
    /// <summary>The work limit, which is roughly the number of simulated events and steps in all runs.</summary>
    public const long MaxWork = 8_000_000;

    /// <summary>The maximum number of generated operations that are converted to a script.</summary>
    public const int MaxScriptSteps = 2_000;

    // Simplification is cosmetic and needs several runs per step, so it is not worth trying on a long script.
    private const int MaxSimplifiedSteps = 40;

    private static readonly int[] RecentStepCounts = [8, 64, 512, MaxScriptSteps];

    /// <summary>Shrinks a failure. Cancellation returns the smallest failure found so far.</summary>
    public static Task<ShrinkResult> ShrinkAsync(
        HuntFailure failure, HuntOptions options, Action<HuntProgress>? progress, CancellationToken ct) =>
        ShrinkAsync(failure, MaxWork, options, progress, ct);

    /// <summary>Shrinks a failure with a custom work limit.</summary>
    public static async Task<ShrinkResult> ShrinkAsync(
        HuntFailure failure, long maxWork, HuntOptions options, Action<HuntProgress>? progress, CancellationToken ct)
    {
        var session = new ShrinkSession(Isolate(failure), maxWork, options, progress, ct);
        var isFullyShrunk = false;
        try
        {
            isFullyShrunk = await session.TryAsync(session.File) && await ShrinkToFixedPointAsync(session);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // The session still has the best failure so far.
        }

        var (file, verdict) = session.Best;
        var summary = $"{ViolationText.GetHeadline(file.Assertions[0])} This scenario violates assertion "
            + $"'{verdict.Id}' ({verdict.Kind}) with {ScenarioSize.Describe(file, " and ")}.";
        return new ShrinkResult(new HuntFailure(file with { Summary = summary }, verdict), session.Runs, isFullyShrunk);
    }

    private static HuntFailure Isolate(HuntFailure failure)
    {
        var (file, verdict) = failure;
        var assertion = file.Assertions.First(one => one.Id == verdict.Id) with { Expect = Expected.Pass };

        // The deadlines of other assertions extend the run. A check of the final state must keep that extra time.
        var settle = assertion is Assertion.MerkleEqual or Assertion.Durable
            ? ScenarioRunner.GetDuration(file) - file.Until
            : file.Settle;
        return new HuntFailure(
            file with
            {
                Assertions = [assertion],
                Settle = settle,
                Title = "",
                Explanation = "",
                Theme = "",
                Repeat = 1,
                Hunt = null,
            },
            verdict with { Expected = Expected.Pass });
    }

    // Returns true if no single fault or operation can be removed from the result.
    private static async Task<bool> ShrinkToFixedPointAsync(ShrinkSession session)
    {
        session.NeedsFault = ScenarioSize.CountFaults(session.File) > 0
            && !await session.TrySeedsAsync(ShrinkSession.WithoutFaults(session.File));

        // These assertions are statistical tests, which any handpicked sample of operations could fail.
        var needsAllOperations =
            session.File.Assertions is [Assertion.FreshProbability or Assertion.PbsMatches or Assertion.NoWorse];
        var lastText = "";
        while (!session.IsStopped && ScenarioWriter.Write(session.File) is var text && text != lastText)
        {
            lastText = text;
            await FixFaultsAsync(session);
            if (!needsAllOperations)
            {
                await RepeatAsync(session, ScenarioRandomness.Remove);
                await FixOperationsAsync(session);
            }

            await RemoveFaultsAsync(session);
            if (!needsAllOperations)
            {
                await RemoveOperationsAsync(session);
                await RemoveWaitingAsync(session);
            }

            await RepeatAsync(session, SimplifyFaults);
            if (!needsAllOperations)
            {
                await SimplifyWorkloadAsync(session);
            }

            // Names come last, so that they are numbered without gaps.
            if (ScenarioWriter.Write(session.File) == lastText)
            {
                await RenameAsync(session);
            }
        }

        return !session.IsStopped && !needsAllOperations && HasOnlyScript(session.File);
    }

    private static bool HasOnlyScript(ScenarioFile file) =>
        ScenarioSize.CountOperations(file) == ScriptEditor.GetScript(file).Length;

    private static async Task RepeatAsync(ShrinkSession session, Func<ScenarioFile, IEnumerable<ScenarioFile>> propose)
    {
        while (await session.TryAnyAsync(propose(session.File)))
        {
        }
    }

    private static async Task FixFaultsAsync(ShrinkSession session)
    {
        if (!session.File.Faults.Any(FaultRecorder.IsDynamic) || await session.RecordAsync() is not { } run)
        {
            return;
        }

        foreach (var fault in session.File.Faults.Where(FaultRecorder.IsDynamic).TakeWhile(_ => !session.IsStopped))
        {
            foreach (var lag in new[] { TimeSpan.FromMicroseconds(1), TimeSpan.Zero })
            {
                var (faults, recorded) = (session.File.Faults, FaultRecorder.Record(fault, run, lag));
                var replaced = faults.SelectMany(other => other.Id == fault.Id ? recorded : [other]);
                if (await session.TryAsync(session.File with { Faults = [.. replaced] }))
                {
                    break;
                }
            }
        }
    }

    private static async Task FixOperationsAsync(ShrinkSession session)
    {
        var file = session.File;
        var isFixed = HasOnlyScript(file) && ScriptEditor.GetScript(file).All(step =>
            step.Via is not null && (step.Start is ScriptStart.At || ScriptEditor.GetContextStep(step) is not null));
        if (isFixed || await session.RecordAsync() is not { } run)
        {
            return;
        }

        // Start with the few operations on the violated key that lead up to the violation, and widen from there.
        var script = ScriptRecorder.Record(file, run);
        var evidence = run.GetEvidence(session.Best.Verdict).ToArray();
        var keys = run.GetCulprits(session.Best.Verdict).Select(request => (Key?)request.Key)
            .Concat(evidence.Select(entry => EventSubject.KeyOf(entry.What)))
            .ToHashSet();
        var end = evidence.Max(entry => (Instant?)entry.At);
        ScriptStep[] before = [.. script.Where(step => !(step.Start is ScriptStart.At at && at.Time > end))];
        var parts = RecentStepCounts
            .Select(count => before.Where(step => keys.Contains(step.Ask.Key)).TakeLast(count))
            .Append(script.Where(step => keys.Contains(step.Ask.Key)))
            .Concat(RecentStepCounts.Select(count => before.TakeLast(count)))
            .Append(script);
        await session.TryAnyAsync(parts
            .Select(part => ScriptEditor.Keep(script, part))
            .Where(part => part.Length <= MaxScriptSteps)
            .Select(part => ScriptRecorder.ReplaceLoad(file, part)));
    }

    private static async Task RemoveFaultsAsync(ShrinkSession session)
    {
        await ListShrinker.ShrinkAsync(
            session.File.Faults, faults => session.TrySeedsAsync(session.File with { Faults = faults }));
        await ListShrinker.ShrinkAsync(
            session.File.ManualActions, actions => session.TrySeedsAsync(session.File with { ManualActions = actions }));
    }

    private static async Task RemoveOperationsAsync(ShrinkSession session)
    {
        var script = ScriptEditor.GetScript(session.File);
        await ListShrinker.ShrinkAsync(script, async kept => !session.IsStopped
            && await session.TrySeedsAsync(ScriptEditor.WithScript(session.File, ScriptEditor.Keep(script, kept))));
    }

    // A request may matter only because its client's later requests wait for it. Start those when they really did.
    private static async Task RemoveWaitingAsync(ShrinkSession session)
    {
        var script = ScriptEditor.GetScript(session.File);
        if (script.Length > MaxSimplifiedSteps || await session.RecordAsync() is not { } run)
        {
            return;
        }

        ImmutableArray<ScriptStep> pinned =
        [
            .. script.Select(step => run.Requests.FirstOrDefault(request => request.Intent == step.Id) is { } first
                && first.Sent.At > first.Intended ? step with { Start = new ScriptStart.At(first.Sent.At) } : step),
        ];
        var latest = pinned.Select(step => step.Start).OfType<ScriptStart.At>().Max(at => (TimeSpan?)at.Time.SinceStart);
        var file = latest >= session.File.Until ? ScenarioTimes.Extend(session.File, latest.Value) : session.File;
        await session.TryAnyAsync(pinned.SequenceEqual(script)
            ? []
            : pinned.Select(step => ScriptEditor.WithScript(file, ScriptEditor.Keep(pinned, pinned.Remove(step)))));
    }

    private static IEnumerable<ScenarioFile> SimplifyFaults(ScenarioFile file)
    {
        // A fault without an end is one line less to read, but its length alone could violate a timing assertion.
        var canExtend = !ScenarioParticipants.MeasuresService(file)
            && file.Assertions is not [Assertion.HintsDrained or Assertion.NobodySuspects];
        return
            from fault in file.Faults.Index()
            from simpler in FaultSimplifier.SimplifyEffect(fault.Item)
                .Concat(canExtend && fault.Item.For is not null ? [fault.Item with { For = null }] : [])
            select file with { Faults = file.Faults.SetItem(fault.Index, simpler) };
    }

    private static async Task RenameAsync(ShrinkSession session)
    {
        foreach (var rename in ScenarioNames.Renamings)
        {
            var renamed = rename(session.File);
            if (ScenarioWriter.Write(renamed) != ScenarioWriter.Write(session.File))
            {
                await session.TrySeedsAsync(renamed);
            }
        }
    }

    private static async Task SimplifyWorkloadAsync(ShrinkSession session)
    {
        if (ScenarioSize.CountOperations(session.File) is not { } operations)
        {
            await RepeatAsync(session, ShortenLoad);
            return;
        }

        await RepeatAsync(session, ScenarioTimes.Shorten);
        if (operations > MaxSimplifiedSteps)
        {
            return;
        }

        await RepeatAsync(session, ScenarioParticipants.Reduce);
        for (var index = 0; index < ScenarioTimes.GetMoments(session.File).Length && !session.IsStopped; index++)
        {
            await session.TryAnyAsync(
                ScenarioTimes.Round(session.File, index).Where(file => file.Until <= session.OriginalUntil));
        }
    }

    private static IEnumerable<ScenarioFile> ShortenLoad(ScenarioFile file) =>
        new[] { file.Until / 2, file.Until * 0.75 }
            .Select(until => RoundValues.Floor(until, RoundValues.Units[0]))
            .Where(until => until > TimeSpan.Zero)
            .Select(until => ScenarioTimes.EndAt(file, until));
}
