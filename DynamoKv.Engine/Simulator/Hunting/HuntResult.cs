// The result of a hunt: what was tried, the failure that was found, and how each remedy fared.
using DynamoKv.Engine.Hunting.Remedies;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Hunting;

/// <summary>The result of a hunt, or the best result so far if the hunt was canceled.</summary>
internal sealed record HuntResult
{
    /// <summary>The runs of the search, up to and including the first failing run.</summary>
    public required HuntCoverage Coverage { get; init; }

    /// <summary>Sentences that name the protocol, and the default retry timeout if it applies.</summary>
    public ImmutableArray<string> Assumptions { get; init; } = [];

    /// <summary>The failure as the search found it, or null if the search found none.</summary>
    public HuntFailure? Original { get; init; }

    /// <summary>The smallest failure found. Null only if <see cref="Original"/> is null.</summary>
    public HuntFailure? Minimal { get; init; }

    public long ShrinkRuns { get; init; }

    /// <summary>True if no single fault or operation can be removed from <see cref="Minimal"/>.</summary>
    public bool IsFullyShrunk { get; init; }

    public ImmutableArray<RemedyResult> Remedies { get; init; } = [];

    /// <summary>The phase in which the hunt was canceled, or null if it completed.</summary>
    public HuntPhase? CanceledIn { get; init; }

    /// <summary>One warning for each assertion that no run could have violated.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>Sentences that qualify the result, such as that the file's own faults were ignored.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];
}

/// <summary>Counts what a search tried.</summary>
/// <param name="Faults">The number of faults of each kind that took effect.</param>
/// <param name="Assertions">For each assertion that was attacked, the runs in which its verdict was unknown.</param>
internal sealed record HuntCoverage(
    ulong Seed,
    long Runs,
    long Operations,
    TimeSpan Elapsed,
    ImmutableSortedDictionary<HuntFaultKind, long> Faults,
    ImmutableArray<(string Id, string Kind, long UnknownRuns)> Assertions)
{
    public HuntReach Reach { get; init; }
}

/// <summary>The result of repeating a search with one change to the configuration.</summary>
/// <param name="Name">The change in words, such as "Strict quorum".</param>
/// <param name="Settings">The change as scenario fields, such as "cluster.quorum.sloppy: false".</param>
/// <param name="Runs">The number of runs, up to and including the first failing run.</param>
/// <param name="Survived">True if the assertion failed in none of the runs, and enough runs had a verdict.</param>
internal sealed record RemedyResult(string Name, string Settings, long Runs, bool Survived)
{
    /// <summary>True if the failure that was already found still occurs, so the search was not repeated.</summary>
    public bool FailsKnownCase { get; init; }

    /// <summary>True if the shrunk failure is gone, and only the failure before shrinking still occurs.</summary>
    public bool PreventsStory { get; init; }

    /// <summary>The service with and without the remedy, or null if there was no time to measure it.</summary>
    public (ServiceCost With, ServiceCost Without)? Cost { get; init; }

    /// <summary>How to make the change on real nodes, or null if they lack the setting or the protocol.</summary>
    public string? Deployment { get; init; }

    /// <summary>True if no run failed, but too few runs had a verdict to say that the remedy survived.</summary>
    public bool IsInconclusive { get; init; }

    /// <summary>The number of runs in which the verdict of the assertion was unknown.</summary>
    public long UnknownRuns { get; init; }
}
