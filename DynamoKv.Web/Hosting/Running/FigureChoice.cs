using DynamoKv.Engine.Experiments.Sweeps;

namespace DynamoKv.Web.Hosting.Running;

/// <summary>The switch --figure: which figures of a sweep are drawn.</summary>
internal static class FigureChoice
{
    /// <summary>All names, for --help.</summary>
    public static string Names { get; } = string.Join(
        ",\n", SweepExperiment.KnownFigures.Chunk(5).Select(names => $"{new string(' ', 26)}{string.Join(", ", names)}"));

    /// <summary>The figures of a list of names.</summary>
    /// <exception cref="SettingException">When there is none of a name.</exception>
    public static ImmutableArray<string> Read(string names) => Read(names, SweepExperiment.KnownFigures);

    /// <summary>The same for runs that were made one by one, which have fewer.</summary>
    /// <exception cref="SettingException">When there is none of a name, or only 'experiment' measures it.</exception>
    public static ImmutableArray<string> ReadOfRuns(string names) => Read(names, RunCells.Figures);

    private static ImmutableArray<string> Read(string names, ImmutableArray<string> known) =>
        [.. names.Split(',', StringSplitOptions.TrimEntries).Select(name => One(name.ToLowerInvariant(), known)).Distinct()];

    private static string One(string name, ImmutableArray<string> known) => known.Contains(name) ? name
        : throw new SettingException(SweepExperiment.KnownFigures.Contains(name)
            ? $"The metric '{name}' is available only with the 'experiment' command. "
                + $"Use that command, or choose one of: {string.Join(", ", known)}."
            : $"Unknown metric '{name}'. {MeantWord.Advice(name, known, $"Available metrics: {string.Join(", ", known)}.")}");
}
