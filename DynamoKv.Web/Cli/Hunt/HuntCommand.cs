using System.CommandLine;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Hunt;

/// <summary>The 'hunt' command, which searches for faults that violate a scenario's assertions.</summary>
internal sealed class HuntCommand : OfflineCommand
{
    private const int MaxRuns = 1_000_000_000;

    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(7);

    private readonly Argument<string> _scenarioArgument =
        new("scenario") { Description = "Scenario file, or the name of a bundled scenario." };

    private readonly Option<int?> _runsOption = CliOptions.CreatePositiveInteger(
        "--runs", MaxRuns, $"Maximum number of runs in the search. Default: {HuntOptions.DefaultRuns}.");

    private readonly Option<TimeSpan?> _durationOption = CliOptions.Create<TimeSpan?>(
        "--for", "duration", "Search for this long instead, such as 30s or 10m.", text => ParseDuration(text));

    private readonly Option<ulong?> _seedOption =
        CliOptions.CreateSeed("Seed of the search. Default: the value in the scenario file.");

    private readonly Option<int?> _parallelismOption = CliOptions.CreatePositiveInteger(
        "--parallel", MaxParallelism,
        $"Number of parallel runs. The search uses at most {RunPlanner.Lookahead}. Default: the number of processors.");

    private readonly Option<string> _folderOption = CliOptions.Create(
        "--out",
        "folder",
        "Folder for the failing scenario and its replay. Default: hunt-<scenario name>.",
        text => text.Length > 0 ? text : throw CliOptions.CreateInvalidValueError("--out", text, "a folder"));

    private readonly Option<string> _assertionOption = CliOptions.CreateString(
        "--assert", "id", "Check only this assertion. Default: every assertion without 'expect: any'.");

    private readonly Option<string> _cellOption = CliOptions.CreateString(
        "--cell", "name", "Cell of the sweep to hunt in, such as 'r = 1, w = 2'. Required if there is a sweep.");

    private readonly Option<bool> _noRemediesOption =
        CliOptions.CreateFlag("--no-remedies", "Do not test which changes to the configuration prevent the failure.");

    private readonly Option<string> _profileOption = ProfileOption.Create();

    public HuntCommand()
        : base("hunt", "Search for faults that violate a scenario's assertions, and shrink the failure.")
    {
        Add(_scenarioArgument);
        AddOptions(
            _runsOption, _durationOption, _seedOption, _parallelismOption, _folderOption, _assertionOption,
            _cellOption, _noRemediesOption, _profileOption);
    }

    public override string HelpNotes => """
        The hunt keeps the scenario's cluster, workload and assertions, and replaces its faults with random ones.
        Without assertions, it looks for lost writes, undone deletes and, if the quorums promise
        fresh reads, stale reads.
        Press Ctrl+C to stop and keep the best result so far.

        Exit codes:
          0   No failure was found. A failure may still exist.
          1   A failure was found.
          2   The input is invalid, or no assertion could be checked.
        """;

    public override ParsedCommandLine Validate(ParseResult result, string[] arguments)
    {
        var parsed = base.Validate(result, arguments);
        return result.GetValue(_runsOption) is not null && result.GetValue(_durationOption) is not null
            ? throw new SettingException("Options --runs and --for both limit the search. Specify only one of them.")
            : parsed;
    }

    protected override string FormatArgumentCountError(ParseResult result) =>
        $"The 'hunt' command requires exactly one scenario file. {HelpHint}";

    protected override async Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var path = ScenarioSource.ResolveExisting(result.GetRequiredValue(_scenarioArgument));
        var options = new HuntOptions
        {
            Runs = result.GetValue(_runsOption) ?? HuntOptions.DefaultRuns,
            Duration = result.GetValue(_durationOption),
            Seed = result.GetValue(_seedOption),
            Parallelism = result.GetValue(_parallelismOption) ?? Math.Min(Environment.ProcessorCount, MaxParallelism),
            Assertion = result.GetValue(_assertionOption),
            TriesRemedies = !result.GetValue(_noRemediesOption),
        };
        var profile = result.GetValue(_profileOption);
        var source = ProfileOption.Apply(ScenarioSource.Load(path), profile);
        var cell = SelectCell(source, result.GetValue(_cellOption));
        var file = cell?.File ?? source.File;
        if (ScenarioHunt.FindProblem(file, options) is { } problem)
        {
            throw InputFile.CreateError($"{path}: {problem}");
        }

        using var folder = HuntFolder.Open(result.GetValue(_folderOption) ?? $"hunt-{file.Name}", path);
        if (folder.PreviousResults is { } previous)
        {
            await context.Error.WriteLineAsync(
                $"Moved the results of an earlier hunt to {TerminalText.Escape(previous)}.",
                CancellationToken.None);
        }

        using var stop = new StopSignals(cancellationToken);
        var isTerminal = TerminalSafeWriter.IsErrorTerminal(context.Error);
        var progress = new HuntProgressPrinter(context.Error, isTerminal, options.Time);
        var hunt = await ScenarioHunt.RunAsync(file, options, progress.Report, stop.Token);
        progress.ClearLine();
        return await ReportAsync(hunt, new HuntTextReport(hunt, options, source, profile, cell), folder, context);
    }

    // Returns null if the scenario has no sweep.
    private static SweepCell? SelectCell(ScenarioSource source, string? name) =>
        name is not null ? CellOption.Find([source.File], name)
        : source.File.Sweep.IsEmpty ? null
        : throw InputFile.CreateError(
            $"{source.Path}: The scenario has a sweep, but a hunt tests one cell. "
            + CellOption.DescribeChoices(source.File));

    private static async Task<int> ReportAsync(
        HuntResult hunt, HuntTextReport report, HuntFolder folder, CommandContext context)
    {
        if (hunt is not { Original: { } original, Minimal: { } minimal })
        {
            await PrintAsync(context.Output, report.DescribeNoFailure());
            return HuntSummary.HasCheckedAnything(hunt.Coverage) ? ExitCodes.Success : ExitCodes.Inconclusive;
        }

        var problem = folder.Save(original, minimal);
        await PrintAsync(context.Output, report.DescribeFailure(minimal));
        await (problem is null
            ? PrintAsync(context.Output, report.DescribeNextSteps(folder))
            : PrintAsync(context.Error, [problem]));
        return ExitCodes.Failure;
    }

    private static async Task PrintAsync(TextWriter writer, IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            await writer.WriteLineAsync(TerminalText.Escape(line));
        }
    }

    private static TimeSpan ParseDuration(string text) =>
        CliOptions.ParsePositiveDuration(text) is { } duration && duration <= MaxDuration
            ? duration
            : throw CliOptions.CreateInvalidValueError(
                "--for", text, "a positive duration such as 30s, 10m or 2h, up to 7d");
}
