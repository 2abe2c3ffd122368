using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Web.Hosting.Running;

namespace DynamoKv.Web.Hosting.Experiments;

/// <summary>What the command "experiment" is asked for.</summary>
/// <param name="Names">Published results by name, or scenario files; none: all published results.</param>
/// <param name="Size">How much is measured.</param>
/// <param name="Times">How many times as many trials.</param>
/// <param name="Out">Where results are written; null: nowhere.</param>
/// <param name="Parallel">How many parts at one time.</param>
internal sealed record ExperimentArguments(IReadOnlyList<string> Names, ExperimentSize Size, int Times, string? Out, int Parallel)
{
    private const int MostParallel = 256;

    /// <summary>What is drawn over a sweep.</summary>
    public ImmutableArray<string> Figures { get; init; } = SweepExperiment.UsualFigures;

    /// <summary>N, and the values of R and W that measured latencies are tried with; null: not said.</summary>
    public (int? N, IReadOnlyList<int>? R, IReadOnlyList<int>? W) Quorums { get; init; }

    /// <summary>What --help says.</summary>
    public static string Help => $"""
        Reproduce published results on simulated nodes, and report whether the measurements agree with them.

        Usage: dynamokv experiment [<name or scenario file>...] [options]
               dynamokv experiment pbs <latencies.csv or scenario file> [options]

        If no name is given, all published results are tested. For a scenario file, every cell of its sweep is run with
        the same seeds.

        Published results: {string.Join(", ", PublishedResults.Of(ExperimentSize.Quick).Select(one => one.Name))}.

        Options:
          --quick               Run fewer trials. Takes seconds instead of minutes, but detects only large errors.
          --times <n>           Multiply the number of trials for published results by n (1 to {PublishedResults.MostTimes}), which improves
                                the estimates of rare events. Default: 1.
          --out <folder>        Write the results as Markdown, CSV, JSON and plots. Parts that are already in the
                                folder are not run again.
          --parallel <n>        Number of parts to run in parallel. Default: the number of processors.
          --figure <names>      Comma-separated metrics to print and plot for a scenario's sweep.
                                Default: {string.Join(", ", SweepExperiment.UsualFigures)}. Available metrics:
        {FigureChoice.Names}

        'experiment pbs' uses your own latencies to estimate how often reads are up to date. It compares the prediction
        of the probabilistically bounded staleness (PBS) model with measurements on simulated nodes. A CSV file must
        have the columns write, ack, read and reply, in milliseconds. From a scenario file, only the quorum, the
        message latencies and the sweep are used.

        Options for 'pbs' with a CSV file:
          --n <n>               Replication factor. Default: 3.
          --r <r,...>           Read quorums to test. Default: every value from 1 to N.
          --w <w,...>           Write quorums to test. Default: every value from 1 to N.

        Exit codes:
          0   All measurements agree with the expected results.
          1   At least one measurement disagrees.
          2   The result is unknown, or the experiment could not run.
        """;

    /// <summary>Reads the words after the verb.</summary>
    /// <exception cref="SettingException">When a word is none that there is.</exception>
    public static ExperimentArguments Read(IReadOnlyList<string> words)
    {
        var order = new ExperimentArguments([], ExperimentSize.Full, 1, null, Environment.ProcessorCount);
        var names = new List<string>();
        for (var index = 0; index < words.Count; index++)
        {
            var word = words[index];
            switch (word)
            {
                case "--quick": order = order with { Size = ExperimentSize.Quick }; break;
                case "--out": order = order with { Out = Value() }; break;
                case "--parallel": order = order with { Parallel = Number(word, Value(), MostParallel) }; break;
                case "--figure": order = order with { Figures = FigureChoice.Read(Value()) }; break;
                case "--n": order = order with { Quorums = order.Quorums with { N = Number(word, Value(), Quorum.MaxReplicas) } }; break;
                case "--r": order = order with { Quorums = order.Quorums with { R = Numbers(word, Value()) } }; break;
                case "--w": order = order with { Quorums = order.Quorums with { W = Numbers(word, Value()) } }; break;
                case "--times": order = order with { Times = Number(word, Value(), PublishedResults.MostTimes) }; break;
                case var _ when word.StartsWith('-'): throw MeantWord.Refusal("experiment", word, "--quick", "--out", "--figure", "--parallel", "--times", "--n", "--r", "--w");
                default: names.Add(word); break;
            }

            string Value() => index + 1 < words.Count
                ? words[++index]
                : throw MeantWord.MissingValue("experiment", word);
        }

        return order with { Names = names };
    }

    private static int[] Numbers(string word, string text) => [.. text.Split(',').Select(one => Number(word, one.Trim(), Quorum.MaxReplicas)).Distinct()];

    private static int Number(string word, string text, int most) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= most
            ? number
            : throw new SettingException($"Invalid value '{text}' for {word}. Expected an integer from 1 to {most}.");
}
