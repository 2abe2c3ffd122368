using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>
/// Sends a scenario's requests to real nodes. The clients are the simulator's, so the same seed draws the same
/// operations. Read the results after <see cref="RunAsync"/> has ended, even if it was canceled or has failed.
/// </summary>
internal sealed class RealWorkloadDriver : IDisposable
{
    /// <summary>The most attempts in a run, because all of them are kept in memory.</summary>
    public const int MaxAttempts = 250_000;

    private readonly Scenario _scenario;
    private readonly IScenarioCluster _cluster;
    private readonly RealRunClock _clock;
    private readonly Instant _end;
    private readonly NodeRequestClient _client;
    private readonly RealClientLoop _loop;

    /// <param name="file">A scenario in which <see cref="WorkloadSupport"/> finds no problem.</param>
    public RealWorkloadDriver(
        ScenarioFile file, ulong seed, IScenarioCluster cluster, FaultTimeline timeline, RealRunClock clock)
    {
        _scenario = (file with { Workload = HuntWorkload.From(file), Background = null }).ToScenario(seed);
        (_cluster, _clock, _end) = (cluster, clock, Instant.After(ScenarioRunner.GetDuration(file)));
        _client = new NodeRequestClient(cluster.AddressOf);
        var nodes = new ClusterEntryNodes(cluster, timeline.Steps);
        _loop = new RealClientLoop(_scenario, nodes, timeline.ClientCuts, _client.SendAsync, clock, MaxAttempts);
    }

    /// <summary>The attempts of all clients, in the order in which they started.</summary>
    public IReadOnlyList<ObservedAttempt> Attempts => _loop.Host.Attempts;

    /// <summary>How late the driver started operations and sent requests. Queueing in a client is not late.</summary>
    public LatencySummary Lateness => _loop.Host.Lateness;

    /// <summary>Exercises the nodes on <see cref="WarmUpKeys"/>. Call it before time zero.</summary>
    /// <exception cref="RealRunException">A node answered none of its requests.</exception>
    public async Task WarmUpAsync(CancellationToken cancellationToken)
    {
        var clock = new RealRunClock(_clock.Time);
        var loop = new RealClientLoop(
            WarmUpWorkload.For(_scenario),
            new ClusterEntryNodes(_cluster, []),
            cuts: null,
            _client.SendAsync,
            clock,
            WarmUpWorkload.AttemptsPerNode * _scenario.Members.Length);
        clock.Start();
        await loop.RunAsync(Instant.After(WarmUpWorkload.MaxDuration + WarmUpWorkload.DrainTime), cancellationToken);
        var silent = loop.Host.Attempts.GroupBy(attempt => attempt.Entry)
            .FirstOrDefault(attempts => attempts.Key is not null && attempts.All(attempt => attempt.Response is null));
        if (silent is not null)
        {
            throw new RealRunException(
                $"Node {silent.Key} answered no request during the warm-up. Check that the machine has free CPU time "
                + "and memory, or use fewer nodes.");
        }
    }

    /// <summary>
    /// Runs the clients until they have nothing left to do, which may be long before the scenario ends. Requests that
    /// are still open at the end of the scenario are cut off, and their outcome is unknown.
    /// </summary>
    /// <exception cref="RealRunException">The workload needs more than <see cref="MaxAttempts"/> attempts.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await _loop.RunAsync(_end, cancellationToken);
        if (_loop.Host.IsLimitExceeded)
        {
            throw new RealRunException(string.Create(
                CultureInfo.InvariantCulture,
                $"The clients reached the limit of {MaxAttempts:N0} requests. Lower the rate, or shorten 'until'."));
        }
    }

    public void Dispose() => _client.Dispose();
}
