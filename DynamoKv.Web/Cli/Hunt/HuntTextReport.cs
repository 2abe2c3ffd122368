using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Remedies;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Hunt;

/// <summary>Lays out the result of a hunt as lines of text.</summary>
/// <param name="profile">The value of --profile, or null if it was not specified.</param>
/// <param name="cell">The cell that --cell selected, or null if the scenario has no sweep.</param>
internal sealed class HuntTextReport(
    HuntResult result, HuntOptions options, ScenarioSource input, string? profile, SweepCell? cell)
{
    public IEnumerable<string> DescribeNoFailure() =>
    [
        .. HuntSummary.Headline(result).Split('\n'),
        HuntSummary.DescribeCoverage(result.Coverage),
        result.Coverage.Reach.Describe(),
        .. result.Notes,
        .. DescribeAssumptions(),
        "",
        HuntSummary.HasCheckedAnything(result.Coverage) || result.Coverage.Runs == 0
            ? $"To search further: {FormatHuntCommand(unchecked(result.Coverage.Seed + 1))} --for 10m"
            : $"To see why the verdicts are unknown: dynamokv run {FormatInput()}",
    ];

    public IEnumerable<string> DescribeFailure(HuntFailure minimal) =>
    [
        HuntSummary.Headline(result),
        "",
        .. FailureStory.Format(FailureStory.Tell(minimal)).TrimEnd().ReplaceLineEndings("\n").Split('\n'),
        "",
        HuntSummary.DescribeShrinking(result)!,
        .. result.Notes,
        .. DescribeAssumptions(),
        .. DescribeIncompleteWork(),
        .. DescribeRemedies(),
    ];

    public IEnumerable<string> DescribeNextSteps(HuntFolder folder) =>
    [
        "",
        $"Watch the failure:    {folder.ReplayPath}",
        $"Reproduce it:         dynamokv run {ShellQuoting.QuotePath(folder.MinimalPath)}",
        $"Before shrinking:     dynamokv run {ShellQuoting.QuotePath(folder.OriginalPath)}",
        $"After a change, run:  {FormatHuntCommand(result.Coverage.Seed)}{FormatBudget()}",
    ];

    private string FormatInput() => ShellQuoting.QuotePath(input.Path)
        + (cell is null ? "" : $" {CellOption.Format(cell)}")
        + (profile is null ? "" : $" --profile {profile}");

    private ImmutableArray<string> DescribeAssumptions() => profile is null && input.FormatNotice is { } notice
        ? result.Assumptions.Add(notice)
        : result.Assumptions;

    private IEnumerable<string> DescribeIncompleteWork() => result switch
    {
        { CanceledIn: HuntPhase.Shrinking } => ["The hunt was stopped while shrinking. A smaller failure may exist."],
        { CanceledIn: HuntPhase.TryingRemedies } => ["The hunt was stopped before it had tried every remedy."],
        { IsFullyShrunk: false } => ["Shrinking did not complete, so a smaller failure may exist."],
        _ => [],
    };

    private IEnumerable<string> DescribeRemedies()
    {
        if (result.Remedies.IsEmpty)
        {
            return options.TriesRemedies && result.CanceledIn is null
                ? ["", "None of the usual remedies applies to this assertion and configuration."]
                : [];
        }

        return
        [
            "",
            "Remedies:",
            .. HuntSummary.Rank(result.Remedies)
                .SelectMany(one => new[] { $"  {HuntSummary.DescribeRemedy(one)}", $"    {HuntSummary.DescribeCost(one)}" })
                .Where(line => !string.IsNullOrWhiteSpace(line)),
        ];
    }

    private string FormatHuntCommand(ulong seed) =>
        string.Create(CultureInfo.InvariantCulture, $"dynamokv hunt {FormatInput()} --seed {seed}")
        + (options.Assertion is { } id ? $" --assert {ShellQuoting.Quote(id)}" : "");

    // The repeated hunt must be long enough to reach the run that failed.
    private string FormatBudget() =>
        RemedyTrials.GetRunBudget(result.Coverage.Runs, options) is > HuntOptions.DefaultRuns and var runs
            ? string.Create(CultureInfo.InvariantCulture, $" --runs {runs}")
            : "";
}
