using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Engine.Testing;

/// <summary>The record of one run of a test.</summary>
/// <param name="Exception">What the test or one of its callbacks threw, or null if nothing was thrown.</param>
/// <param name="Problem">Why the run could not finish, or null. It decides the kind of failure.</param>
/// <param name="Elapsed">The simulated time at which the run ended.</param>
/// <param name="Attempts">The requests of all clients, in the order in which they were sent.</param>
/// <param name="Notes">The test's notes, and the client faults that no attempt records, in order.</param>
/// <param name="Log">The event log, which includes the node and network faults that were injected by hand.</param>
internal sealed record WorldRunResult(
    Exception? Exception,
    WorldProblem? Problem,
    TimeSpan Elapsed,
    ImmutableArray<ClientAttempt> Attempts,
    ImmutableArray<WorldNote> Notes,
    IReadOnlyList<LogEntry> Log)
{
    public bool HasPassed => Exception is null && Problem is null;

    /// <summary>The time at which the test first called <see cref="SimulatedWorld.SettleAsync"/>, if it did.</summary>
    public TimeSpan? SettledAt { get; init; }

    /// <summary>The time at which the setup phase ended, if the test has one.</summary>
    public TimeSpan? SetUpAt { get; init; }

    /// <summary>Whether each condition that was passed to Sometimes was true in this run.</summary>
    public IReadOnlyDictionary<string, bool> Conditions { get; init; } = ImmutableDictionary<string, bool>.Empty;

    /// <summary>The users that a program named while faults were possible.</summary>
    public ImmutableArray<string> Users { get; init; } = [];

    /// <summary>The <see cref="WorldCase.Order"/> that happened. Empty unless a program named several users.</summary>
    public ImmutableArray<string> Order { get; init; } = [];

    /// <summary>The turns of a program's named users while faults were possible.</summary>
    public ImmutableArray<UserStep> Steps { get; init; } = [];

    /// <summary>The named users that sent a request while they waited for the response to another one.</summary>
    public ImmutableArray<string> ParallelUsers { get; init; } = [];

    /// <summary>The requests of a program that could have raced, but are not among its <see cref="Steps"/>.</summary>
    public ImmutableArray<OrderGap> Gaps { get; init; } = [];

    /// <summary>Sentences about a request that outlived this test, or null if none did.</summary>
    public string? LateRequest { get; init; }

    /// <summary>A sentence that says where a replay left its recorded order, or null if it did not.</summary>
    public string? Divergence { get; init; }

    public required WorldCluster Run { get; init; }

    /// <summary>Returns a hash of the event log. Two runs that made the same requests have the same hash.</summary>
    public string ComputeFingerprint()
    {
        using var hasher = new LogHasher(Log);
        return hasher.ComputeHash();
    }

    /// <summary>The keys whose last write call began before the test settled the world.</summary>
    public IReadOnlySet<string> KeysChangedBeforeSettling { get; init; } = ImmutableHashSet<string>.Empty;
}
