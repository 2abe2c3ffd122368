using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Limits the work that experiment pages cause. The defaults are those of a server.</summary>
internal sealed record PreviewLimits
{
    /// <summary>The limits of the static site, which simulates slowly and has little memory.</summary>
    public static PreviewLimits StaticSite { get; } = new()
    {
        DefaultSeeds = 3,
        MaxRequests = 50_000,
        MaxEvents = 1_500_000,
        MaxRunTime = TimeSpan.MaxValue,
        MaxCacheBytes = 16 << 20,
        Advice = "download the file and use 'dynamokv run'",
    };

    /// <summary>The number of background threads in a host without an <see cref="IPreviewRunner"/>.</summary>
    public int Threads { get; init; } = Math.Clamp(Environment.ProcessorCount / 2, 1, 4);

    public int DefaultSeeds { get; init; } = 10;

    public int MaxCells { get; init; } = 36;

    public int MaxSeeds { get; init; } = 100;

    /// <summary>The maximum number of cells times seeds.</summary>
    public int MaxRuns { get; init; } = 600;

    public int MaxNodes { get; init; } = 300;

    public int MaxSimulatedSeconds { get; init; } = 3_600;

    /// <summary>The maximum number of requests that an open loop schedules in one run.</summary>
    public int MaxRequests { get; init; } = 100_000;

    /// <summary>The maximum number of requests in one run times the size of a value.</summary>
    public int MaxValueMebibytes { get; init; } = 128;

    public int MaxEvents { get; init; } = 3_000_000;

    /// <summary>How long one run may keep a thread from other pages. Events differ widely in cost.</summary>
    public TimeSpan MaxRunTime { get; init; } = TimeSpan.FromMinutes(1);

    public long MaxCacheBytes { get; init; } = 64 << 20;

    /// <summary>The alternative that ends every message about a limit.</summary>
    public string Advice { get; init; } = "use Save or 'dynamokv run'";

    /// <summary>Checks the size of a sweep without expanding it. Returns a message, or null.</summary>
    public string? CheckSweep(ScenarioFile file)
    {
        var cells = file.Sweep.Aggregate(1.0, (product, axis) => product * axis.Values.Length);
        return Check("The experiment", cells, MaxCells, "combinations of values", "Compare fewer values")
            ?? Check("The experiment", file.Repeat, MaxSeeds, "seeds", "Use fewer seeds")
            ?? Check("The experiment", cells * file.Repeat, MaxRuns, "runs", "Use fewer seeds or values");
    }

    /// <summary>Checks what is known about a run before it starts. Returns a message, or null.</summary>
    public string? CheckCell(ScenarioFile cell)
    {
        var (seconds, requests) = (ScenarioRunner.GetDuration(cell).TotalSeconds, EstimateRequests(cell));
        return Check("A run", cell.Cluster.Nodes.Length, MaxNodes, "nodes", "Use fewer nodes")
            ?? Check("A run", seconds, MaxSimulatedSeconds, "simulated seconds", "Shorten the run")
            ?? Check("A run", requests, MaxRequests, "requests", "Lower the request rate or shorten the run")
            ?? CheckValues(cell, requests);
    }

    /// <summary>Checks a run in progress, whose size may not be predictable. Returns a message, or null.</summary>
    public string? CheckProgress(ScenarioFile cell, SimulationRun run, TimeSpan elapsed) =>
        run.StopReason is { } reason ? $"A run stopped early. {reason}"
        : run.Log.Count > MaxEvents ? DescribeExcess("has", MaxEvents, "events")
        : elapsed > MaxRunTime ? DescribeExcess("took", MaxRunTime.TotalSeconds, "seconds")
        : CheckValues(cell, run.ClientRecords.Count);

    private string DescribeExcess(string verb, double limit, string unit) => string.Create(
        CultureInfo.InvariantCulture,
        $"A run {verb} more than {limit:N0} {unit}, which is this page's limit. "
        + $"Lower the load or shorten the run, or {Advice}.");

    private string? CheckValues(ScenarioFile cell, double requests) => Check(
        "A run", requests * (cell.Workload?.ValueBytes ?? 0) / (1 << 20), MaxValueMebibytes, "MiB of values",
        "Use smaller values");

    private string? Check(string subject, double amount, int limit, string unit, string remedy) => amount <= limit
        ? null
        : string.Create(
            CultureInfo.InvariantCulture,
            $"{subject} has {Math.Ceiling(amount):N0} {unit}, but this page's limit is {limit:N0}. "
            + $"{remedy}, or {Advice}.");

    /// <summary>Returns the expected number of requests of an open loop. Other workloads count as 0.</summary>
    private static double EstimateRequests(ScenarioFile cell)
    {
        if (cell.Workload is not { Clients: > 0, Pace: ClientPace.Open pace } workload)
        {
            return 0;
        }

        const int Samples = 1_000;
        var length = (workload.Stop ?? cell.Until) - workload.Start;
        var mean = Enumerable.Range(0, Samples)
            .Average(sample => GetRate(pace, workload.Start + (length * ((sample + 0.5) / Samples))));
        var burstShare = pace.Bursts is { } bursts ? bursts.For / bursts.Every : 0;
        return Math.Round(double.Lerp(mean, pace.Bursts?.To ?? 0, burstShare) * length.TotalSeconds);
    }

    private static double GetRate(ClientPace.Open pace, TimeSpan time) => pace.Changes
        .Where(change => change.At <= time)
        .Aggregate(pace.PerSecond, (rate, change) => time >= change.At + change.Over
            ? change.To
            : double.Lerp(rate, change.To, (time - change.At) / change.Over));
}
