using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>One run of a program, as its test clusters saw it and as its process ended.</summary>
/// <param name="Misuse">A mistake in the program that kept it from getting its faults, or null.</param>
internal sealed record ProgramRun(SuiteRun Suite, ProgramExit Exit, string? Misuse)
{
    private static readonly string[] NameSeparators = [" > ", "::"];

    /// <summary>The result of <see cref="SuiteRun.Focus"/>, which has failed if the program has.</summary>
    public WorldRunResult Result =>
        Suite.Focus.Result with { Exception = Exit.Code == 0 ? null : new ProgramFailedException(Exit) };

    public bool HasPassed => Exit.Code == 0 && Suite.Focus.Result.HasPassed;

    public bool HasRequests => Suite.Cases.Count > 0;

    /// <summary>Returns this run with only the output that a passing run did not print.</summary>
    public ProgramRun Without(ProgramRun passing) => this with { Exit = Exit.Without(passing.Exit) };

    /// <summary>Returns the cases of the tests that the output names, with the best match first.</summary>
    /// <remarks>Test runners print the name of a failed test, but often apart from its file and its groups.</remarks>
    public IEnumerable<WorldCase> FindNamedCases()
    {
        var output = $"{Exit.Output}\n{Exit.Errors}";
        return
            from one in Suite.Cases
            let parts = (one.Test ?? "").Split(NameSeparators, StringSplitOptions.RemoveEmptyEntries)
            where parts is [.., var title] && output.Contains(title, StringComparison.Ordinal)
            orderby parts.Where(part => output.Contains(part, StringComparison.Ordinal))
                .Sum(part => part.Length) descending
            select one;
    }

    /// <param name="run">The number of the run in which the failure was first seen.</param>
    public FailedRun ToFailure(int run) =>
        new(Suite.Focus.Case.WithOrderOf(Suite.Focus.Result), Result, run, "The program failed");
}
