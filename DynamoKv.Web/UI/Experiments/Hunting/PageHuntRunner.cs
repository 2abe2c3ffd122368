using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.UI.Experiments.Hunting;

/// <summary>
/// Runs hunts for a browser tab within the server's limits. A hunt uses one core and yields regularly, so it also
/// suits WebAssembly. It stops if the browser disconnects or the user signs out.
/// </summary>
internal sealed class PageHuntRunner(
    HuntGate gate, IVisitorAccessor visitor, BrowserPresence presence, TimeProvider time,
    SimulationOptions? limits = null)
{
    /// <summary>The most events in a run without faults. A larger scenario is refused.</summary>
    public const int MaxEventsPerRun = 500_000;

    // Faults can cause retries and repairs without end, so this bounds the memory that a hunt needs.
    private const int MaxEventsWithFaults = 2 * MaxEventsPerRun;

    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(250);

    private readonly SimulationOptions _limits = limits ?? new SimulationOptions();

    /// <summary>Each phase has its own limit, so that a failure that is found late is still shrunk.</summary>
    public static TimeSpan PhaseTimeLimit { get; } = TimeSpan.FromSeconds(60);

    /// <summary>True if a new hunt has to wait for other hunts to finish.</summary>
    public bool MustWait => gate.IsFull;

    /// <summary>Hunts for a failure. After the search has started, cancellation returns the best result.</summary>
    /// <param name="progress">Called on any thread, at each new phase and a few times per second.</param>
    /// <exception cref="ArgumentException">The scenario cannot be hunted. The message is for the user.</exception>
    /// <exception cref="ScopeMissingException">The user may not create runs.</exception>
    /// <exception cref="OperationCanceledException">The hunt was stopped before the search started.</exception>
    public async Task<PageHuntResult> RunAsync(
        ScenarioFile file, HuntOptions options, Action<HuntProgress> progress, CancellationToken cancellation)
    {
        visitor.Current.RequireScopes(AccessScope.Admin);
        if ((ScenarioHunt.FindProblem(file, options) ?? FindClusterProblem(file)) is { } problem)
        {
            throw new ArgumentException(problem);
        }

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation, visitor.SignOutToken);
        using var slot = await gate.EnterAsync(stop.Token);
        return await Task.Run(() => HuntAsync(file, options, progress, stop.Token), stop.Token);
    }

    private string? FindClusterProblem(ScenarioFile file) => file.Cluster.Nodes.Length > _limits.MaxNodes
        ? TextTemplate.Format(HuntText.TooManyNodes, file.Cluster.Nodes.Length, _limits.MaxNodes)
        : null;

    private async Task<PageHuntResult> HuntAsync(
        ScenarioFile file, HuntOptions options, Action<HuntProgress> progress, CancellationToken cancellation)
    {
        using var deadline = new CancellationTokenSource(PhaseTimeLimit, time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation, deadline.Token);
        var (slicer, phase, reportedAt) = (new TimeSlicer(), HuntPhase.Searching, time.GetTimestamp());
        var maxEvents = (int)Math.Min(MaxEventsWithFaults, _limits.MaxLogEntries);
        options = options with { Parallelism = 1, MaxEventsPerRun = maxEvents, Time = time, Yield = YieldAsync };

        progress(new HuntProgress(phase, 0, TimeSpan.Zero, null, ""));
        await RequireSmallRunAsync(HuntSetup.Require(file, options).Scenario, options, stop.Token);
        var hunt = await ScenarioHunt.RunAsync(file, options, Report, stop.Token);
        var reachedTimeLimit = hunt.CanceledIn is not null && deadline.IsCancellationRequested;
        var story = hunt.Minimal is { } found ? await FailureStory.TellAsync(found, options) : [];
        return new PageHuntResult(hunt, story, reachedTimeLimit);

        async ValueTask YieldAsync(CancellationToken token)
        {
            if (!presence.IsConnected)
            {
                await stop.CancelAsync();
            }

            await slicer.YieldIfDueAsync(token);
        }

        void Report(HuntProgress current)
        {
            if (current.Phase != phase)
            {
                deadline.CancelAfter(PhaseTimeLimit);
            }
            else if (time.GetElapsedTime(reportedAt) < ProgressInterval)
            {
                return;
            }

            (phase, reportedAt) = (current.Phase, time.GetTimestamp());
            progress(current);
        }
    }

    // The size of a run cannot be read from its scenario, so this simulates the run once.
    private async Task RequireSmallRunAsync(ScenarioFile file, HuntOptions options, CancellationToken cancellation)
    {
        var maxEvents = (int)Math.Min(MaxEventsPerRun, _limits.MaxLogEntries);
        using var runner = new ScenarioRunner(
            file, file.Seed, new MemoryStoreFactory(), new RunOptions { MaxLogEntries = maxEvents + 1 });
        await HuntRunner.AdvanceToEndAsync(runner, options, cancellation);
        if (runner.Run.Log.Count > maxEvents)
        {
            throw new ArgumentException(TextTemplate.Format(HuntText.TooManyEvents, maxEvents));
        }
    }
}
