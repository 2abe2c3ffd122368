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
        experiment: measures published results again, through the nodes, and says whether they agree.

          experiment [name or scenario file]... [switches]
          experiment pbs <latencies.csv or scenario file> [switches]

          --quick               seconds in place of minutes: it finds gross errors
          --times <n>           n times as many trials of published results, 1 to {PublishedResults.MostTimes}: rare figures become surer
          --out <folder>        where results are written: Markdown, CSV, JSON, plots; parts that are there already are not done again
          --figure <names>      what is printed and drawn of a scenario's sweep, separated by commas, in place of the usual four:
        {FigureChoice.Names}
          --parallel <n>        how many parts at one time; else one a processor

        Published results: {string.Join(", ", PublishedResults.Of(ExperimentSize.Quick).Select(one => one.Name))}.
        Without a name all of them are measured. A scenario file is run over its sweep, with the same seeds in each cell.

        'pbs' says how fresh reads are with your own latencies: predicted by the model of bounded staleness, and measured
        through the nodes. The CSV has the columns write, ack, read and reply, in milliseconds; of a scenario the quorum,
        the legs and the sweep count. With a CSV:

          --n <n>               replicas; else 3
          --r <r,...>           how many replies a read waits for; else each from 1 to N
          --w <w,...>           how many acknowledgements a write waits for; else each from 1 to N

        Exit code 0: all agree. 1: something does not. 2: unknown, or it could not run.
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
                : throw new SettingException($"'experiment' needs a value after {word}: see experiment --help.");
        }

        return order with { Names = names };
    }

    private static int[] Numbers(string word, string text) => [.. text.Split(',').Select(one => Number(word, one.Trim(), Quorum.MaxReplicas)).Distinct()];

    private static int Number(string word, string text, int most) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= most
            ? number
            : throw new SettingException($"{word} is '{text}': it must be a whole number from 1 to {most}.");
}
