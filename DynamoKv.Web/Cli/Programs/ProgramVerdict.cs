using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>The result of testing a program.</summary>
internal abstract record ProgramVerdict
{
    /// <summary>No run of the search failed.</summary>
    public sealed record NoFailure(HuntReport Report, bool WasStopped) : ProgramVerdict;

    /// <summary>The program passed the case that was given.</summary>
    public sealed record ReplayPassed : ProgramVerdict;

    /// <summary>A run failed.</summary>
    /// <param name="Caveat">Why the case may not repeat or may not be the smallest, if there is a reason.</param>
    public sealed record Failing(FailedRun Failure, string? Caveat = null, bool IsReplay = false) : ProgramVerdict;

    /// <summary>The runs prove nothing.</summary>
    /// <param name="Exit">The run whose output may explain why, if any.</param>
    public sealed record Untested(string Reason, ProgramExit? Exit = null) : ProgramVerdict;
}
