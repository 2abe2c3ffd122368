using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>The result of testing a program.</summary>
internal closed record ProgramVerdict
{
    /// <summary>No run of the search failed. That is a pass only if the search was not stopped.</summary>
    public sealed record NoFailure(HuntReport Report, bool WasStopped) : ProgramVerdict;

    /// <summary>The program passed the case that was given.</summary>
    /// <param name="Divergence">Where the program left the recorded order of its users, if it did.</param>
    public sealed record ReplayPassed(string? Divergence) : ProgramVerdict;

    /// <summary>A run failed.</summary>
    /// <param name="Caveat">Why the case may not repeat or may not be the smallest, if there is a reason.</param>
    public sealed record Failing(FailedRun Failure, string? Caveat = null, bool IsReplay = false) : ProgramVerdict;

    /// <summary>A run of a suite failed, and no single test's case repeats the failure.</summary>
    /// <param name="Number">The number of the run.</param>
    /// <param name="Reason">Why no test is named, or null for the first run, which has no faults.</param>
    public sealed record FailingSuite(int Number, ProgramRun Run, string? Reason = null) : ProgramVerdict;

    /// <summary>The runs prove nothing.</summary>
    /// <param name="Exit">The run whose output may explain why, if any.</param>
    public sealed record Untested(string Reason, ProgramExit? Exit = null) : ProgramVerdict;
}
