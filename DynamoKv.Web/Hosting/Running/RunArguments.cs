using DynamoKv.Engine.Experiments.Sweeps;

namespace DynamoKv.Web.Hosting.Running;

/// <summary>What the command "run" is asked for.</summary>
/// <param name="Scenarios">The files, or folders of files.</param>
/// <param name="Out">The results folder; null: none is written.</param>
/// <param name="Parallel">How many runs at one time.</param>
internal sealed record RunArguments(IReadOnlyList<string> Scenarios, string? Out, int Parallel)
{
    private const int MostParallel = 256;

    /// <summary>The first seed; null: the file's.</summary>
    public ulong? Seed { get; init; }

    /// <summary>How many seeds; null: the file's.</summary>
    public int? Repeat { get; init; }

    /// <summary>Which part of the runs, from 1, of how many.</summary>
    public (int Part, int Of) Shard { get; init; } = (1, 1);

    /// <summary>The only cell of the sweep that is run: "r = 1, w = 2"; null: all.</summary>
    public string? Cell { get; init; }

    /// <summary>Whether runs that the results folder has already are left out.</summary>
    public bool Resumes { get; init; }

    /// <summary>What is kept of each run.</summary>
    public KeptFiles Keeps { get; init; } = new();

    /// <summary>What is drawn over a sweep.</summary>
    public ImmutableArray<string> Figures { get; init; } = SweepExperiment.UsualFigures;

    /// <summary>What --help says.</summary>
    public const string Help = """
        Run scenarios without a browser and check their assertions.

        Usage: dynamokv run <file or folder>... [options]

        Options:
          --seed <n>         First seed. Default: the value in the scenario file.
          --repeat <n>       Number of seeds to run. Default: the value in the scenario file.
          --cell <name>      Run only one cell of the sweep, named as in the results table, such as 'r = 1, w = 2'.
          --out <folder>     Write the event log, history, verdicts, CSV files, plots and an HTML replay to this folder.
          --keep all         Keep the history and verdicts of every run. Default: only the first run of each cell and
                             the first 10 other runs with unexpected results.
          --logs <format>    Event log format: plain, gzip (about a tenth of the size) or none. Default: plain.
          --resume           Skip the runs that are already in the --out folder.
          --figure <names>   Comma-separated metrics to plot for a sweep. 'dynamokv experiment --help' lists them.
          --parallel <n>     Number of runs to execute in parallel. Default: the number of processors.
          --shard <i>/<n>    Run only shard i of n. Use 'dynamokv merge' to combine the results folders.

        Exit codes:
          0   Every assertion had the expected result.
          1   At least one assertion did not have the expected result.
          2   A result is unknown, or the scenarios could not be run.
        """;

    /// <summary>Reads the words after the verb.</summary>
    /// <exception cref="SettingException">When a word is none that there is.</exception>
    public static RunArguments Read(IReadOnlyList<string> words)
    {
        var order = new RunArguments([], null, Environment.ProcessorCount);
        var scenarios = new List<string>();
        for (var index = 0; index < words.Count; index++)
        {
            var word = words[index];
            order = word switch
            {
                "--resume" => order with { Resumes = true },
                "--seed" => order with
                {
                    Seed = ulong.TryParse(Value(), NumberStyles.None, CultureInfo.InvariantCulture, out var seed) ? seed : throw Wrong(
                    "a non-negative integer")
                },
                "--repeat" => order with { Repeat = Number(1_000_000) },
                "--parallel" => order with { Parallel = Number(MostParallel) },
                "--out" => order with { Out = Value() },
                "--keep" => order with
                {
                    Keeps = order.Keeps with
                    {
                        AllHistories = Value() == "all" ? true : throw Wrong(
                    "'all'")
                    }
                },
                "--logs" => order with { Keeps = order.Keeps with { Logs = KeptFiles.ReadLogs(Value()) ?? throw Wrong("plain, gzip or none") } },
                "--figure" => order with { Figures = FigureChoice.ReadOfRuns(Value()) },
                "--cell" => order with { Cell = Value() },
                "--shard" => order with { Shard = Part(Value()) },
                _ when word.StartsWith('-') => throw MeantWord.Refusal("run", word, "--resume", "--seed", "--repeat", "--parallel", "--out", "--keep", "--logs", "--figure", "--shard", "--cell"),
                _ => Add(word),
            };

            RunArguments Add(string scenario)
            {
                scenarios.Add(scenario);
                return order;
            }

            string Value() => index + 1 < words.Count ? words[++index] : throw MeantWord.MissingValue("run", word);

            int Number(int most) =>
                int.TryParse(Value(), NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= most ? number : throw Wrong(
                    $"an integer from 1 to {most}");

            SettingException Wrong(string wanted) => new($"Invalid value '{words[index]}' for {word}. Expected {wanted}.");
        }

        return scenarios.Count == 0 ? throw new SettingException(
            $"The 'run' command requires a scenario file or folder. {MeantWord.SeeHelp("run")}")
            : order.Resumes && order.Out is null ? throw new SettingException(
                "Option --resume requires --out, which specifies the results folder to resume.")
            : order.Out is null && words.FirstOrDefault(word => word is "--keep" or "--logs" or "--figure") is { } idle
                ? throw new SettingException(
                    $"Option {idle} requires --out, because no files are written without a results folder.")
            : order with { Scenarios = scenarios };
    }

    private static (int, int) Part(string text)
    {
        var slash = text.IndexOf('/', StringComparison.Ordinal);
        return slash > 0
            && int.TryParse(text.AsSpan(0, slash), NumberStyles.None, CultureInfo.InvariantCulture, out var part)
            && int.TryParse(text.AsSpan(slash + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var of)
            && part >= 1 && part <= of
            ? (part, of)
            : throw new SettingException(
                $"Invalid value '{text}' for --shard. Expected a shard number and a shard count, such as 2/4.");
    }
}
