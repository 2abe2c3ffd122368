namespace DynamoKv.Web.Cli.Run;

/// <summary>The arguments of the 'run' command.</summary>
/// <param name="Scenarios">The scenario files, or folders that contain them.</param>
/// <param name="OutputFolder">The results folder, or null to write no files.</param>
/// <param name="FirstSeed">The first seed, or null to use the scenario's.</param>
/// <param name="SeedCount">The number of seeds, or null to use the scenario's.</param>
/// <param name="Shard">The one-based number of the shard to run, and the number of shards.</param>
/// <param name="Cell">The only sweep cell to run, such as "r = 1, w = 2", or null to run all cells.</param>
/// <param name="Resume">Whether to skip the runs that are already in the results folder.</param>
/// <param name="Metrics">The metrics to plot for a sweep.</param>
internal sealed record RunArguments(
    IReadOnlyList<string> Scenarios,
    string? OutputFolder,
    int MaxParallelism,
    ulong? FirstSeed,
    int? SeedCount,
    (int Part, int Of) Shard,
    string? Cell,
    bool Resume,
    RunOutputOptions FilesToKeep,
    ImmutableArray<string> Metrics)
{
    /// <summary>The value of --profile, or null to use each scenario's profile.</summary>
    public string? Profile { get; init; }

    /// <summary>Whether the nodes run as real processes.</summary>
    public bool IsReal { get; init; }

    /// <summary>The first port of the real nodes, or null to search for free ports.</summary>
    public int? FirstPort { get; init; }

    /// <summary>Whether latencies are first measured on real processes.</summary>
    public bool Calibrates { get; init; }

    /// <summary>Whether each seed also runs without the faults.</summary>
    public bool MeasuresBaseline { get; init; }

    /// <summary>Whether a terminal also gets the tables of metrics and periods.</summary>
    public bool PrintsDetails { get; init; }
}
