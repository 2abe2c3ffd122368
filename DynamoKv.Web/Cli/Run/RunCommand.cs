using System.CommandLine;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Run;

/// <summary>The 'run' command, which passes its arguments to <see cref="ScenarioBatchRunner"/>.</summary>
internal sealed class RunCommand : OfflineCommand
{
    private readonly Argument<string[]> _scenariosArgument = new("scenario")
    {
        Description = "Scenario file, a folder of scenario files, or the name of a bundled scenario.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<ulong?> _seedOption =
        CliOptions.CreateSeed("First seed. Default: the value in the scenario file.");

    private readonly Option<int?> _repeatOption =
        CliOptions.CreatePositiveInteger("--repeat", 1_000_000, "Number of seeds to run. Default: the value in the scenario file.");

    private readonly Option<string> _cellOption = CliOptions.CreateString("--cell", "name",
        "Run only one cell of the sweep, named as in the results table, such as 'r = 1, w = 2'. Default: all cells.");

    private readonly Option<string> _outputFolderOption = CliOptions.CreateString("--out", "folder",
        "Write the event log, history, verdicts, CSV files, plots and an HTML replay to this folder.");

    private readonly Option<string> _filesToKeepOption = CliOptions.CreateChoice("--keep", ["all"],
        "Keep the history and verdicts of every run. Default: only the first run of each cell and the first 10 other "
        + "runs with unexpected results.", expected: "'all'");

    private readonly Option<string> _logFormatOption = RunOutputOptions.CreateLogFormatOption();

    private readonly Option<bool> _metricsOnlyOption = RunOutputOptions.CreateMetricsOnlyOption();

    private readonly Option<bool> _resumeOption =
        CliOptions.CreateFlag("--resume", "Skip the runs that are already in the --out folder.");

    private readonly Option<ImmutableArray<string>?> _metricsOption = SweepMetricsOption.CreateRunOption();

    private readonly Option<int?> _parallelismOption = CliOptions.CreatePositiveInteger("--parallel", MaxParallelism,
        "Number of runs to execute in parallel. Default: the number of processors.");

    private readonly Option<(int, int)?> _shardOption = CliOptions.Create("--shard", "i/n",
        "Run only shard i of n. Use 'dynamokv merge' to combine the results folders. Default: all runs.", ParseShard);

    private readonly Option<string> _profileOption = ProfileOption.Create();

    private readonly Option<bool> _realOption = CliOptions.CreateFlag("--real",
        "Run the nodes as real processes on this machine, one run at a time, instead of simulating them.");

    private readonly Option<int?> _firstPortOption = CliOptions.Create<int?>("--first-port", "port",
        "With --real, the first of the nodes' consecutive ports. Each node uses two. Default: any free ports.",
        text => CliOptions.ParseInteger("--first-port", text, 1_024, 65_534));

    private readonly Option<bool> _calibrateOption = CliOptions.CreateFlag("--calibrate",
        "Measure network and disk latencies on real processes first, and simulate with them. "
        + "With --real, only save them in the --out folder, for 'dynamokv compare'.");

    private readonly Option<bool> _baselineOption = CliOptions.CreateFlag("--baseline",
        "Also run the same seeds without the faults, and add those values to the impact table and impact.csv.");

    private readonly Option<bool> _detailsOption =
        CliOptions.CreateFlag("--details", "Also print the tables of metrics and periods in a terminal.");

    public RunCommand()
        : base("run", "Run scenarios without a browser and check their assertions.")
    {
        Add(_scenariosArgument);
        AddOptions(_seedOption, _repeatOption, _cellOption, _outputFolderOption, _filesToKeepOption, _logFormatOption, _resumeOption, _metricsOption, _parallelismOption, _shardOption);
        AddOptions(_metricsOnlyOption, _baselineOption, _detailsOption, _profileOption);
        AddOptions(_realOption, _firstPortOption, _calibrateOption);
    }

    public override string HelpNotes => """
        Exit codes:
          0   Every assertion had the expected result.
          1   At least one assertion did not have the expected result.
          2   A result is unknown, or the scenarios could not be run.
              With --real, also if the machine was overloaded or a run was interrupted.
        """;

    public override ParsedCommandLine Validate(ParseResult result, string[] arguments)
    {
        var parsed = base.Validate(result, arguments);
        ValidateRealOptions(result);
        if (result.GetValue(_outputFolderOption) is not null)
        {
            return parsed;
        }

        if (result.GetValue(_resumeOption))
        {
            throw new SettingException("Option --resume requires --out, which specifies the results folder to resume.");
        }

        string[] outputOptions = [_filesToKeepOption.Name, _logFormatOption.Name, _metricsOption.Name];
        return result.Tokens.Select(token => token.Value).FirstOrDefault(outputOptions.Contains) is { } option
            ? throw new SettingException(
                $"Option {option} requires --out, because no files are written without a results folder.")
            : parsed;
    }

    protected override string FormatArgumentCountError(ParseResult result) =>
        $"The 'run' command requires a scenario file, a folder, or a name from 'dynamokv scenarios'. {HelpHint}";

    protected override Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var arguments = new RunArguments(
            result.GetRequiredValue(_scenariosArgument),
            result.GetValue(_outputFolderOption),
            result.GetValue(_parallelismOption) ?? Environment.ProcessorCount,
            result.GetValue(_seedOption),
            result.GetValue(_repeatOption),
            result.GetValue(_shardOption) ?? (1, 1),
            result.GetValue(_cellOption),
            result.GetValue(_resumeOption),
            RunOutputOptions.Create(
                result.GetValue(_filesToKeepOption) is not null, result.GetValue(_logFormatOption),
                result.GetValue(_metricsOnlyOption)),
            result.GetValue(_metricsOption) ?? SweepExperiment.UsualFigures)
        {
            Profile = result.GetValue(_profileOption),
            IsReal = result.GetValue(_realOption),
            FirstPort = result.GetValue(_firstPortOption),
            Calibrates = result.GetValue(_calibrateOption),
            MeasuresBaseline = result.GetValue(_baselineOption),
            PrintsDetails = result.GetValue(_detailsOption),
        };
        return new ScenarioBatchRunner(arguments, context).RunAsync(cancellationToken);
    }

    private void ValidateRealOptions(ParseResult result)
    {
        var isReal = result.GetValue(_realOption);
        if (!isReal && result.GetValue(_firstPortOption) is not null)
        {
            throw new SettingException("Option --first-port requires --real, because simulated nodes use no ports.");
        }

        if (isReal && result.GetValue(_parallelismOption) > 1)
        {
            throw new SettingException(
                "Real runs execute one at a time, because they would slow each other down. Remove --parallel.");
        }

        if (isReal && result.GetValue(_metricsOnlyOption))
        {
            throw new SettingException(
                "A real run cannot be reproduced, so it always keeps its files. Remove --metrics-only.");
        }

        if (isReal && result.GetValue(_baselineOption))
        {
            throw new SettingException(
                "Option --baseline cannot be combined with --real, because a real run cannot be repeated exactly "
                + "without its faults. Remove one of them.");
        }

        if (result.GetValue(_profileOption) == ProfileOption.Plain && (isReal || result.GetValue(_calibrateOption)))
        {
            throw new SettingException(
                "Options --real and --calibrate always use the protocol of real nodes. Remove '--profile plain'.");
        }

        if (!result.GetValue(_calibrateOption))
        {
            return;
        }

        if (result.GetValue(_resumeOption) || result.GetValue(_shardOption) is not null)
        {
            throw new SettingException(
                "Option --calibrate cannot be combined with --resume or --shard, because each calibration measures "
                + "different latencies. Remove --calibrate"
                + (isReal ? "." : ", and run the calibrated.yaml that an earlier calibration saved."));
        }

        if (isReal && result.GetValue(_outputFolderOption) is null)
        {
            throw new SettingException(
                "With --real, option --calibrate requires --out, where it saves the calibrated scenario.");
        }
    }

    private static (int, int)? ParseShard(string text) =>
        text.Split('/') is [var first, var second]
        && int.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var shard)
        && int.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
        && shard >= 1 && shard <= count
            ? (shard, count)
            : throw CliOptions.CreateInvalidValueError("--shard", text, "a shard number and a shard count, such as 2/4");
}
