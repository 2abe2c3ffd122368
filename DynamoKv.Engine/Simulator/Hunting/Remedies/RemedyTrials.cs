using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Hunting.Remedies;

/// <summary>Tests whether the usual changes to a configuration prevent a failure that a hunt found.</summary>
internal static class RemedyTrials
{
    /// <summary>How many times longer a remedy's search should be than the search that found the failure.</summary>
    private const int SearchLengthFactor = 10;

    /// <summary>
    /// Tries each remedy on the known failures, and repeats the search with each remedy that prevents them. If the
    /// hunt has a duration, all trials together take at most that long. Cancellation returns the completed trials.
    /// </summary>
    public static async Task<ImmutableArray<RemedyResult>> RunAsync(
        ScenarioFile file,
        HuntFailure original,
        HuntFailure minimal,
        HuntCoverage search,
        HuntOptions options,
        Action<HuntProgress>? progress,
        CancellationToken cancellationToken)
    {
        var assertion = file.Assertions.Single(candidate => candidate.Id == original.Verdict.Id);
        var remedies = RemedyCatalog.Choose(file, assertion);
        var results = new RemedyResult?[remedies.Length];
        var budget = GetRunBudget(search.Runs, options);
        var trialOptions = options with { Runs = budget, Duration = null, Seed = search.Seed, Assertion = assertion.Id };
        HuntFailure[] known = [minimal, original];
        var started = options.Time.GetTimestamp();
        var (completedRuns, costs) = (0L, new (ServiceCost, ServiceCost)?[remedies.Length]);
        try
        {
            for (var index = 0; index < remedies.Length; index++)
            {
                Report(remedies[index], 0, null);
                results[index] = await TryKnownCasesAsync(remedies[index], known, options, cancellationToken);
            }

            await MeasureCostsAsync(file, remedies, costs, options, cancellationToken);
            int[] pending = [.. Enumerable.Range(0, remedies.Length).Where(index => results[index] is null)];
            foreach (var (position, index) in pending.Index())
            {
                var remedy = remedies[index];
                var timeLeft = options.Duration - options.Time.GetElapsedTime(started);
                var trial = await SearchAsync(
                    remedy.Apply(file),
                    trialOptions,
                    timeLeft / (pending.Length - position),
                    step => Report(remedy, step.Runs, (position + step.Fraction) / pending.Length),
                    cancellationToken);
                completedRuns += trial.Coverage.Runs;
                results[index] = Evaluate(remedy, trial, search.Runs);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The completed trials are still valid.
        }

        return AddDetails(file, remedies, results, costs);

        void Report(Remedy remedy, long runs, double? fraction)
        {
            var elapsed = options.Time.GetElapsedTime(started);
            fraction = elapsed / options.Duration is { } spent && spent > fraction ? Math.Min(spent, 1) : fraction;
            progress?.Invoke(new(HuntPhase.TryingRemedies, completedRuns + runs, elapsed, fraction, remedy.Name));
        }
    }

    /// <summary>Returns the maximum number of runs in one remedy's search.</summary>
    internal static long GetRunBudget(long runsToFailure, HuntOptions options)
    {
        var budget = Math.Max(HuntOptions.DefaultRuns, SearchLengthFactor * runsToFailure);
        return options.Duration is null ? Math.Min(budget, options.Runs) : budget;
    }

    /// <summary>
    /// Decides whether a remedy survived. A search without a failure is inconclusive if it was shorter than the search
    /// that found the failure, or if the remedy left the assertion with nothing to check in most runs.
    /// </summary>
    internal static RemedyResult Evaluate(Remedy remedy, SearchResult trial, long runsToFailure)
    {
        var runs = trial.Coverage.Runs;
        var unknownRuns = trial.Coverage.Assertions.Sum(assertion => assertion.UnknownRuns);
        var isInconclusive = trial.Failure is null && (runs < runsToFailure || unknownRuns > runs / 2);
        return new RemedyResult(remedy.Name, remedy.Settings, runs, Survived: trial.Failure is null && !isInconclusive)
        {
            IsInconclusive = isInconclusive,
            UnknownRuns = unknownRuns,
        };
    }

    // A hunt with a duration spends at most half of the remedies' time on their costs.
    private static async Task MeasureCostsAsync(
        ScenarioFile file, ImmutableArray<Remedy> remedies, (ServiceCost, ServiceCost)?[] costs, HuntOptions options,
        CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(options.Duration / 2 ?? Timeout.InfiniteTimeSpan, options.Time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            var sample = remedies.IsEmpty ? [] : await ServiceCost.CreateSampleAsync(file, options, stop.Token);
            var original = await ServiceCost.MeasureAsync(sample, options, stop.Token);
            foreach (var (index, remedy) in remedies.Index())
            {
                costs[index] = (await ServiceCost.MeasureAsync(sample.Select(remedy.Apply), options, stop.Token), original);
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The remaining remedies are listed without a cost.
        }
    }

    private static ImmutableArray<RemedyResult> AddDetails(
        ScenarioFile file, ImmutableArray<Remedy> remedies, RemedyResult?[] results, (ServiceCost, ServiceCost)?[] costs) =>
    [
        .. results.Index().Where(trial => trial.Item is not null).Select(trial => trial.Item! with
        {
            Cost = costs[trial.Index],
            Deployment = RemedyDeployment.Describe(file.Cluster, remedies[trial.Index].Apply(file).Cluster),
        }),
    ];

    /// <summary>Returns the result of the trial if a known failure still occurs, or else null.</summary>
    private static async Task<RemedyResult?> TryKnownCasesAsync(
        Remedy remedy, HuntFailure[] failures, HuntOptions options, CancellationToken cancellationToken)
    {
        foreach (var (index, failure) in failures.Index())
        {
            cancellationToken.ThrowIfCancellationRequested();
            var outcome = await HuntRunner.RunAsync(remedy.Apply(failure.Scenario), options, cancellationToken);
            if (outcome.Verdicts.Single(verdict => verdict.Id == failure.Verdict.Id).Outcome == VerdictOutcome.Fail)
            {
                return new RemedyResult(remedy.Name, remedy.Settings, index + 1, false)
                {
                    FailsKnownCase = true,
                    PreventsStory = index > 0,
                };
            }
        }

        return null;
    }

    // The time limit is a cancellation, because HuntOptions.Duration would lift the limit on the number of runs.
    private static async Task<SearchResult> SearchAsync(
        ScenarioFile file,
        HuntOptions options,
        TimeSpan? timeLimit,
        Action<HuntProgress> progress,
        CancellationToken cancellationToken)
    {
        var delay = timeLimit < TimeSpan.Zero ? TimeSpan.Zero : timeLimit ?? Timeout.InfiniteTimeSpan;
        using var timeout = new CancellationTokenSource(delay, options.Time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var result = await FailureSearch.RunAsync(file, options, progress, stop.Token);
        if (result is { WasCanceled: true, Failure: null })
        {
            cancellationToken.ThrowIfCancellationRequested();
        }

        return result;
    }
}
