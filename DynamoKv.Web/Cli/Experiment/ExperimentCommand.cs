using System.CommandLine;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Web.Cli.Run;

namespace DynamoKv.Web.Cli.Experiment;

/// <summary>The 'experiment' command, which passes its arguments to <see cref="ExperimentBatchRunner"/>.</summary>
internal sealed class ExperimentCommand : OfflineCommand
{
    private readonly Argument<string[]> _namesArgument = new("name")
    {
        Description = "A published result, a scenario's file or name, or 'pbs <file>'. Default: all published results.",
        HelpName = "name",
    };

    private readonly Option<bool> _quickOption = CliOptions.CreateFlag("--quick",
        "Run fewer trials. Takes seconds instead of minutes, but detects only large errors.");

    private readonly Option<int?> _trialMultiplierOption = CliOptions.CreatePositiveInteger("--times", PublishedResults.MostTimes,
        $"Multiply the number of trials for published results by n (1 to {PublishedResults.MostTimes}), "
        + "which improves the estimates of rare events. Default: 1.");

    private readonly Option<string> _outputFolderOption = CliOptions.CreateString("--out", "folder",
        "Write the results as Markdown, CSV, JSON and plots. Parts that are already in the folder are not run again.");

    private readonly Option<string> _logFormatOption = RunOutputOptions.CreateLogFormatOption();

    private readonly Option<bool> _metricsOnlyOption = RunOutputOptions.CreateMetricsOnlyOption();

    private readonly Option<int?> _parallelismOption = CliOptions.CreatePositiveInteger("--parallel", MaxParallelism,
        "Number of parts to run in parallel. Default: the number of processors.");

    private readonly Option<ImmutableArray<string>?> _metricsOption = SweepMetricsOption.CreateExperimentOption();

    private readonly Option<int?> _replicationFactorOption =
        CliOptions.CreatePositiveInteger("--n", Quorum.MaxReplicas, "Replication factor, for 'pbs' with a CSV file. Default: 3.");

    private readonly Option<int[]> _readQuorumsOption = CreateQuorumsOption("r", "Read");
    private readonly Option<int[]> _writeQuorumsOption = CreateQuorumsOption("w", "Write");
    private readonly LatencyFileOptions _latencyFileOptions = new();

    public ExperimentCommand()
        : base("experiment", "Reproduce published results on simulated nodes, or run a scenario's parameter sweep.")
    {
        _namesArgument.CompletionSources.Add(_ => PublishedExperimentNames.Append("pbs"));
        Add(_namesArgument);
        AddOptions(
            _quickOption, _trialMultiplierOption, _outputFolderOption, _logFormatOption, _metricsOnlyOption,
            _parallelismOption, _metricsOption, _replicationFactorOption, _readQuorumsOption, _writeQuorumsOption);
        AddOptions(_latencyFileOptions.All);
    }

    public override string HelpNotes => $"""
        The command reports whether the measurements agree with the expected results. For a scenario file, every cell
        of its sweep is run with the same seeds.

        Published results:
        {FormatList(PublishedExperimentNames)}

        Available metrics:
        {FormatList(SweepExperiment.KnownFigures)}

        The value that an assertion measures is the metric assert_<id>.

        Default metrics:
        {FormatList(SweepExperiment.UsualFigures)}

        'experiment pbs <latencies.csv or scenario file>' uses your own latencies to estimate how often reads are up
        to date. It compares the prediction of the probabilistically bounded staleness (PBS) model with measurements
        on simulated nodes. A CSV file must have the columns write, ack, read and reply, in milliseconds unless a name
        includes a unit, as in write_us. From a scenario file, only the quorum, the message latencies and the sweep are
        used.

        Exit codes:
          0   All measurements agree with the expected results.
          1   At least one measurement disagrees.
          2   The result is unknown, or the experiment could not run.
        """;

    public static IEnumerable<string> PublishedExperimentNames =>
        PublishedResults.Of(ExperimentSize.Quick).Select(experiment => experiment.Name);

    protected override Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var arguments = new ExperimentArguments(
            [.. (result.GetValue(_namesArgument) ?? []).Select(ResolveName)],
            result.GetValue(_quickOption) ? ExperimentSize.Quick : ExperimentSize.Full,
            result.GetValue(_trialMultiplierOption) ?? 1,
            result.GetValue(_outputFolderOption),
            result.GetValue(_parallelismOption) ?? Environment.ProcessorCount,
            result.GetValue(_metricsOption),
            (result.GetValue(_replicationFactorOption), GetQuorums(_readQuorumsOption),
                GetQuorums(_writeQuorumsOption)))
        {
            LatencyFile = _latencyFileOptions.Bind(result),
            FilesToKeep = RunOutputOptions.Create(
                keepsAllHistories: false, result.GetValue(_logFormatOption), result.GetValue(_metricsOnlyOption)),
        };
        return new ExperimentBatchRunner(arguments, context).RunAsync(cancellationToken);

        // The parser returns an empty array for an absent option.
        int[]? GetQuorums(Option<int[]> option) => result.GetValue(option) is [_, ..] values ? values : null;
    }

    private static Option<int[]> CreateQuorumsOption(string letter, string kind) => CliOptions.Create(
        $"--{letter}",
        $"{letter},...",
        $"{kind} quorums to test, for 'pbs' with a CSV file. Default: every value from 1 to N.",
        text => text.Split(',', StringSplitOptions.TrimEntries)
            .Select(item => CliOptions.ParseInteger($"--{letter}", item, 1, Quorum.MaxReplicas)).Distinct().ToArray());

    // A published result wins over a bundled scenario with the same name.
    private static string ResolveName(string name) =>
        PublishedExperimentNames.Contains(name) ? name : ScenarioSource.Resolve(name);
}
