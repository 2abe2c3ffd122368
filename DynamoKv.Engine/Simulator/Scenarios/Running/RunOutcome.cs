// The outcome of a scenario run: assertion verdicts, fault windows and the client history.
using System.Text.Json.Serialization;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>The result of checking one scenario assertion.</summary>
/// <param name="Kind">The assertion type, such as "no_lost_acked_writes".</param>
/// <param name="Sentence">A human-readable explanation of the outcome.</param>
/// <param name="Lines">The numbers of the log events that support the verdict.</param>
public sealed record AssertionVerdict(string Id, string Kind, Expected Expected, VerdictOutcome Outcome, string Sentence, ImmutableArray<long> Lines)
{
    /// <summary>
    /// The counterexample: all history rows that violate the guarantee. Empty for assertions about disk contents.
    /// </summary>
    public ImmutableArray<HistoryRow> Witness { get; init; } = [];

    /// <summary>The measured value, or null if the verdict was archived without it.</summary>
    [JsonInclude]
    internal Measurement? Measured { get; init; }

    /// <summary>True if the outcome matches the expectation, or null if the outcome is unknown.</summary>
    public bool? IsAsExpected => Expected == Expected.Any ? true : Outcome switch
    {
        VerdictOutcome.Unknown => null,
        VerdictOutcome.Pass => Expected == Expected.Pass,
        _ => Expected == Expected.Fail,
    };

    /// <summary>Formats the verdict, for example "a8 session: fail, as expected: ...".</summary>
    public override string ToString()
    {
        var comment = Expected == Expected.Any ? "" : IsAsExpected switch { true => Expected == Expected.Fail ? ", as expected" : "", false => ", NOT as expected", _ => "" };
        return $"{Id} {Kind}: {Outcome.ToString().ToLowerInvariant()}{comment}: {Sentence}";
    }
}

/// <summary>The time interval during which a fault was active.</summary>
/// <param name="What">A description of the fault.</param>
/// <param name="Line">The number of the log event that starts the fault.</param>
public sealed record FaultWindow(string What, Instant From, Instant Until, long Line)
{
    /// <summary>True if the fault is still active, in which case <see cref="Until"/> is the end of the log.</summary>
    public bool IsOpen { get; init; }
}

/// <summary>The verdicts, client history and statistics of one scenario run.</summary>
public sealed record RunOutcome
{
    private readonly Lazy<string> _hash = new("");

    public required ulong Seed { get; init; }

    /// <summary>One verdict per assertion, in file order.</summary>
    public required ImmutableArray<AssertionVerdict> Verdicts { get; init; }

    public required History History { get; init; }

    /// <summary>Each key's final state, merged from all disks and represented as a read operation.</summary>
    public ImmutableArray<HistoryRow> FinalState { get; init; } = [];

    public required ImmutableArray<FaultWindow> Faults { get; init; }

    /// <summary>The duration of the run in simulated time.</summary>
    public required TimeSpan Ran { get; init; }

    public required long Steps { get; init; }

    /// <summary>The number of events in the log.</summary>
    public required long Lines { get; init; }

    public string Hash
    {
        get => _hash.Value;
        init => _hash = new Lazy<string>(value);
    }

    /// <summary>Computes the log hash on first use. The log stays in memory until then.</summary>
    internal Lazy<string> LazyHash
    {
        init => _hash = value;
    }

    /// <summary>The time until the replicas converged, or null if they did not or it was not tracked.</summary>
    internal TimeSpan? ConvergenceTime { get; init; }

    /// <summary>The reason the run or its recording stopped early, or null if neither did.</summary>
    public string? StopReason { get; init; }

    /// <summary>Describes the script steps and faults that never ran, or null if all of them ran.</summary>
    public string? SkippedStepsWarning { get; init; }

    /// <summary>True if every assertion had the expected result, false if any did not, null if unknown.</summary>
    public bool? IsAsExpected =>
        Verdicts.Any(verdict => verdict.IsAsExpected == false) ? false
        : StopReason is not null || Verdicts.Any(verdict => verdict.IsAsExpected is null) ? null
        : true;
}
