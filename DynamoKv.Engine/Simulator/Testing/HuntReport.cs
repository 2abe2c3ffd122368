using DynamoKv.Engine.Hunting;

namespace DynamoKv.Engine.Testing;

/// <summary>What a hunt tried without finding a failure. Other runs may still fail.</summary>
/// <remarks>The counts exclude <see cref="SimulatedWorld.SetUpAsync"/>.</remarks>
public sealed class HuntReport
{
    internal HuntReport()
    {
    }

    /// <summary>The seed from which the runs were derived.</summary>
    public ulong Seed { get; internal init; }

    /// <summary>The number of runs, including the first one, which has no generated faults.</summary>
    public int Runs { get; internal init; }

    /// <summary>The number of requests that clients sent, including retries.</summary>
    public long Requests { get; internal init; }

    /// <summary>
    /// How often each kind of generated fault occurred, such as "crash" or "lost response". A fault that was due after
    /// the test had settled the world or finished is not counted.
    /// </summary>
    public IReadOnlyDictionary<string, long> Faults { get; internal init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>The real time that the hunt took.</summary>
    public TimeSpan Elapsed { get; internal init; }

    /// <summary>The number of puts and deletes that reached their quorum.</summary>
    public long AcknowledgedWrites => Reach.Writes;

    /// <summary>The number of reads that returned more than one value.</summary>
    public long ReadsWithSiblings => Reach.SiblingReads;

    /// <summary>The number of writes whose outcome the client did not learn.</summary>
    public long UnknownOutcomes => Reach.UnknownOutcomes;

    /// <summary>The number of hints that fallback nodes stored.</summary>
    public long FallbackWrites => Reach.Fallbacks;

    /// <summary>The number of hints that were delivered.</summary>
    public long Handoffs => Reach.Handoffs;

    /// <summary>The number of tombstones that nodes removed.</summary>
    public long ReapedTombstones => Reach.Reaped;

    /// <summary>The reasons why the hunt proves less than it seems to, each with what to change.</summary>
    public IReadOnlyList<string> Warnings { get; internal init; } = [];

    internal HuntReach Reach { get; init; }

    /// <summary>The number of tests that sent requests, or 0 if the program names no tests.</summary>
    internal int NamedTests { get; init; }

    /// <summary>The lines that say what each test of a program has covered.</summary>
    internal IReadOnlyList<string> Tests { get; init; } = [];

    /// <summary>The sentence that names the protocol.</summary>
    internal string Protocol { get; init; } = "";

    /// <summary>Describes the hunt, for a test's output.</summary>
    public override string ToString()
    {
        var faults = Faults.Count == 0
            ? "none"
            : string.Join(", ", Faults.Select(one => FormattableString.Invariant($"{one.Key} {one.Value:N0}")));
        var tests = NamedTests == 0 ? "" : $" of {CountedNoun.Format(NamedTests, "test")}";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"No failure found in {CountedNoun.Format(Runs, "run")}{tests} with "
            + $"{CountedNoun.Format(Requests, "request")} (seed {Seed}, {Elapsed.TotalSeconds:0.0} s). "
            + $"Faults that occurred: {faults}.\n{Reach.Describe()}")
            + $"\n{Protocol}"
            + string.Concat(Tests.Select(test => $"\n{test}"))
            + string.Concat(Warnings.Select(warning => $"\nWarning: {warning}"));
    }
}
