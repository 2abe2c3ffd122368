using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>One run of a program, as its test clusters saw it and as its process ended.</summary>
/// <param name="Misuse">A mistake in the program that kept it from getting its faults, or null.</param>
internal sealed record ProgramRun(SuiteRun Suite, ProgramExit Exit, string? Misuse)
{
    /// <summary>The result of <see cref="SuiteRun.Focus"/>, which has failed if the program has.</summary>
    public WorldRunResult Result =>
        Suite.Focus.Result with { Exception = Exit.Code == 0 ? null : new ProgramFailedException(Exit) };

    public bool HasPassed => Exit.Code == 0 && Suite.Focus.Result.HasPassed;

    public bool HasRequests => Suite.Cases.Count > 0;

    /// <summary>Returns this run with only the output that a passing run did not print.</summary>
    public ProgramRun Without(ProgramRun passing) => this with { Exit = Exit.Without(passing.Exit) };

    /// <param name="run">The number of the run in which the failure was first seen.</param>
    public FailedRun ToFailure(int run) =>
        new(Suite.Focus.Case.WithOrderOf(Suite.Focus.Result), Result, run, "The program failed");
}
