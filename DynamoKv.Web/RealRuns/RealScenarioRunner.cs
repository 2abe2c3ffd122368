using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Hosting.ScenarioNodes;
using DynamoKv.Web.RealRuns.Evidence;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Processes;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Web.RealRuns;

/// <summary>Runs a scenario once on real processes, and evaluates what was observed.</summary>
/// <remarks>
/// Separate processes can be killed and paused, and unlike containers, they need neither Linux nor root privileges. The
/// simulator resolves the faults beforehand, so both kinds of run follow one plan. Traces are evaluated after the nodes
/// stop, so the checkers do not compete for CPU time. An overloaded run is not repeated, because that would hide that
/// the machine is too small.
/// </remarks>
internal static class RealScenarioRunner
{
    public const string CanceledMessage = "The run was interrupted.";

    /// <summary>Returns a message for everything that prevents a real run of a scenario without a sweep.</summary>
    public static ImmutableArray<string> FindProblems(ScenarioFile file)
    {
        List<string> problems = [.. RealRunSupport.FindProblems(file).Distinct()];
        try
        {
            // Free memory changes, so it is checked only when the nodes start.
            new MachineCapacity(Environment.ProcessorCount, long.MaxValue).EnsureFits(file.Cluster.Nodes.Length);
        }
        catch (RealRunException tooLarge)
        {
            problems.Add(tooLarge.Message);
        }

        return [.. problems];
    }

    /// <summary>
    /// Starts the nodes, drives the workload and the faults, and stops the nodes. A cancellation or an error after time
    /// zero does not throw. It ends the run, which is then marked as interrupted.
    /// </summary>
    /// <param name="file">A scenario without a sweep, in which <see cref="FindProblems"/> finds no problem.</param>
    /// <param name="firstPort">The first of the nodes' ports, or null to search for free ones.</param>
    /// <param name="onAdvanced">Receives the scenario time many times per second.</param>
    /// <exception cref="RealRunException">The run could not start. Nothing is left running.</exception>
    public static Task<RealRunResult> RunAsync(
        ScenarioFile file, ulong seed, int? firstPort, Action<TimeSpan>? onAdvanced,
        CancellationToken cancellationToken) =>
        RunAsync(file, seed, firstPort, onAdvanced, inspect: null, cancellationToken);

    /// <summary>Also lets the caller read the stopped cluster's files before they are deleted.</summary>
    public static async Task<RealRunResult> RunAsync(
        ScenarioFile file, ulong seed, int? firstPort, Action<TimeSpan>? onAdvanced,
        Action<IScenarioCluster, RealRunClock, RealRunObservations>? inspect, CancellationToken cancellationToken)
    {
        PreciseWait.RequestFineResolution();
        file = ExecutedScenario.Restrict(file);

        // Planning simulates the scenario, which can take long and cannot be canceled.
        var timeline = await Task.Run(() => FaultTimeline.Resolve(file, seed), cancellationToken)
            .WaitAsync(cancellationToken);
        await using var cluster = await ScenarioCluster.StartAsync(
            file, seed, timeline.ExpectedStarts, new ScenarioMachine { FirstPort = firstPort }, cancellationToken);
        var clock = new RealRunClock(TimeProvider.System);
        var faults = new RealFaultDriver(cluster, timeline, clock);
        using var workload = new RealWorkloadDriver(file, seed, cluster, timeline, clock);
        if (await SuperviseAsync(cluster.Failure, [workload.WarmUpAsync, faults.WarmUpAsync], cancellationToken)
            is { } problem)
        {
            throw new RealRunException(problem);
        }

        var monitor = new MachineLoadMonitor(clock, CpuTimes.Read);
        var (until, plannedEnd) = (Instant.After(file.Until), Instant.After(ScenarioRunner.GetDuration(file)));
        GC.Collect(); // Otherwise, the garbage of the previous run would stall this one.
        clock.Start();
        var interruption = await SuperviseAsync(
            cluster.Failure,
            [faults.RunAsync, workload.RunAsync, token => monitor.RunAsync(until, plannedEnd, onAdvanced, token)],
            cancellationToken);
        interruption ??= await SuperviseAsync(
            cluster.Failure,
            [token => clock.WaitUntilAsync(FindLastDeadline(file, faults.Applied, workload.Attempts), token)],
            cancellationToken);
        var end = clock.Now;
        await cluster.StopAsync();

        // A node that did not shut down cleanly may have lost the end of its trace.
        interruption ??= cluster.Failure.Exception?.InnerException?.Message;

        var observations = new RealRunObservations
        {
            File = file,
            Seed = seed,
            End = end,
            Nodes = ObservedNode.ReadAll(cluster, clock),
            Attempts = workload.Attempts,
            Faults = faults.Applied,
            PlannedFaultEnds = timeline.FaultEnds,
            UnstartedFaults = timeline.UnstartedFaults,
            PlannedChanges = timeline.PlannedChanges,
            InterruptedBecause = interruption,
        };
        inspect?.Invoke(cluster, clock, observations);
        var result = RealRunEvaluator.Evaluate(observations);
        var schedule = MeasureSchedule(workload, faults, monitor) with { Interrupted = interruption is not null };
        return result with { Record = OverloadRules.Apply(result.Record, file, schedule) };
    }

    /// <summary>
    /// Runs activities together until all have completed, and returns null. If one of them or the cluster fails, or on
    /// cancellation, cancels the others, waits for them, and returns the reason.
    /// </summary>
    internal static async Task<string?> SuperviseAsync(
        Task clusterFailure, Func<CancellationToken, Task>[] activities, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        List<Task> running = [.. activities.Select(start => Task.Run(() => start(stop.Token), stop.Token))];
        while (running.Count > 0)
        {
            var ended = await Task.WhenAny([clusterFailure, .. running]);
            if (!ended.IsCompletedSuccessfully)
            {
                await stop.CancelAsync();
                await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

                // A node's exit also makes requests fail, so it is the better explanation.
                return (clusterFailure.Exception ?? ended.Exception)?.InnerException switch
                {
                    _ when cancellationToken.IsCancellationRequested => CanceledMessage,
                    RealRunException known => known.Message,
                    var other => $"The run failed unexpectedly. {other?.GetType().Name} {other?.Message}".TrimEnd(),
                };
            }

            running.Remove(ended);
        }

        return null;
    }

    /// <summary>
    /// Returns when the last 'within' limit expires, or time zero if no assertion has one. The limits count from the
    /// last fault or write, so a late restart or write can move them past the planned end of the run.
    /// </summary>
    internal static Instant FindLastDeadline(
        ScenarioFile file, IEnumerable<AppliedFault> faults, IEnumerable<ObservedAttempt> attempts)
    {
        var start = attempts.Where(attempt => attempt is { MayHaveArrived: true, Request: not ClientRequest.Get })
            .Select(write => write.Returned ?? write.Invoked)
            .Concat(faults.Select(fault => fault.At))
            .Append(Instant.Zero).Max();
        return file.Assertions.Select(assertion => assertion switch
        {
            Assertion.Converged converged => start + converged.Within,
            Assertion.Eventually eventually => start + eventually.Within,
            _ => Instant.Zero,
        }).Append(Instant.Zero).Max();
    }

    private static RealRunRecord MeasureSchedule(
        RealWorkloadDriver workload, RealFaultDriver faults, MachineLoadMonitor monitor) => new(
        SendLagP99Ms: Math.Round(workload.Lateness.P99.TotalMilliseconds, 1),
        FaultLagMs: Math.Round(
            faults.Applied.Select(fault => fault.Lateness).Append(default).Max().TotalMilliseconds, 1),
        LongestStallMs: Math.Round(monitor.LongestStall.TotalMilliseconds, 1),
        CpuShare: monitor.CpuShare is { } share ? Math.Round(share, 3) : null);
}
