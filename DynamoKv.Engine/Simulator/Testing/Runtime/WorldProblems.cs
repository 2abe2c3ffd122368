using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;
using static System.FormattableString;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>The messages for runs that cannot finish. Each one says what to change.</summary>
internal static class WorldProblems
{
    private const string EscapeAdvice = """
        To stay in the simulator:
        - Call async methods directly, without Task.Run, ContinueWith, Parallel or threads.
        - Remove ConfigureAwait(false).
        - Pass world.Time to Task.Delay, WaitAsync, timers and CancellationTokenSource.
        - Read a channel with ReadAsync instead of ReadAllAsync.
        - For Blazor components, add the package DynamoKv.Bunit, and use world.Browser instead of a BunitContext, and
          world.WaitForAssertionAsync instead of bUnit's waits. Blazor's own dispatcher uses the thread pool.
        - Replace real I/O with a fake.
        - Avoid what uses the thread pool internally: CancelAsync, SemaphoreSlim.WaitAsync with a token or a timeout,
          and Task.WhenAll or WhenAny directly on a Task.Delay that is canceled (await it in an async method).
        If you cannot change the code, test it over HTTP with 'dynamokv test', which accepts any program.
        """;

    private const string RetryAdvice = "Limit the attempts of each retry loop, and wait between them.";

    /// <param name="evidence">What was observed on the other thread, as a clause.</param>
    public static WorldProblem Escape(string evidence) => new(
        WorldProblemKind.Escape,
        $"The test escaped the simulator's scheduler: {evidence}. Such a run cannot be replayed.\n{EscapeAdvice}");

    /// <summary>Adds the location to an escape, and replaces advice that the user could not follow in a library.</summary>
    public static WorldProblem In(this WorldProblem escape, EscapeLocation? location)
    {
        var message = location?.Library is { } library
            ? escape.Message.Replace(EscapeAdvice, FormatLibraryAdvice(library), StringComparison.Ordinal)
            : escape.Message;
        return location is null ? escape : escape with { Message = $"{message}\nThe escape was in or near: {location.Methods}." };
    }

    public static WorldProblem Deadlock(TimeSpan at) => new(
        WorldProblemKind.Deadlock,
        $"The test is waiting at {FormatDuration(at)} of simulated time, but no request or simulated timer is pending. "
        + "Either it is in a deadlock, or it waits for something that escaped the simulator's scheduler, such as a "
        + "real timer. For a deadlock, look for a semaphore that is never released or a task that is never completed."
        + $"\n{EscapeAdvice}");

    public static WorldProblem TooManyRequests(int limit) => new(
        WorldProblemKind.Limit,
        Invariant($"The test did not finish within {limit:N0} requests, which suggests an endless retry loop. ")
        + $"{RetryAdvice} If the test needs this many requests, split it.");

    public static WorldProblem TooLong(TimeSpan limit) => new(
        WorldProblemKind.Limit,
        $"The test did not finish within {FormatDuration(limit)} of simulated time. It may be in an endless retry "
        + $"loop, or in a deadlock while a timer is running. {RetryAdvice} Shorten any long delays.");

    public static WorldProblem TooManySteps(long limit, TimeSpan at) => new(
        WorldProblemKind.Limit,
        Invariant($"The test did not finish within {limit:N0} steps, which took {FormatDuration(at)} of simulated ")
        + "time. Look for an endless loop. Simulated time advances only while all code is waiting, so a loop that "
        + "polls must await world.DelayAsync with a positive delay, not Task.Yield.");

    public static WorldProblem NotSettled(TimeSpan limit, string obstacle) => new(
        WorldProblemKind.Limit,
        $"The cluster did not settle within {FormatDuration(limit)} of simulated time. {obstacle} Stop writing and "
        + "injecting faults before you call SettleAsync, and check that the scenario lets the replicas synchronize.");

    public static WorldProblem ClusterNotSettled(TimeSpan limit, string obstacle) => new(
        WorldProblemKind.Limit,
        $"The cluster did not settle within {FormatDuration(limit)} of simulated time. {obstacle} Check that the "
        + "scenario lets the replicas synchronize.");

    public static InvalidOperationException Unhandled(Exception exception) => new(
        $"A timer callback, or an async method that returns void, threw {exception.GetType().Name}: "
        + $"{exception.Message}\nThis would crash a real process. Catch the exception there, or "
        + "return a Task and await it.",
        exception);

    public static InvalidOperationException UsedAfterRun() => new(
        "This simulated world's run has ended. Each run has a new world, so create the clients and the objects that "
        + "use them inside the test, and do not keep them in fields.");

    private static string FormatLibraryAdvice(string library) =>
        $"The library {library} uses the thread pool or a real timer here. Test this code over HTTP with "
        + "'dynamokv test', which accepts any program, or avoid that part of the library in this test."
        + (library is "Microsoft.AspNetCore.Components" or "bunit"
            ? " Blazor components must be rendered by world.Browser, from the package DynamoKv.Bunit."
            : "");
}
