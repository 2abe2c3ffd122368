using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>The sweep over every R and W from 1 to N, which the form shows as one comparison.</summary>
internal static class QuorumSweep
{
    /// <summary>The largest N whose combinations fit the page's limit on cells.</summary>
    public const int MaxReplicas = 6;

    private static readonly string[] Paths = [ExperimentSettings.R.Path, ExperimentSettings.W.Path];

    public static ImmutableArray<SweepAxis> Create(int n) =>
        [.. Paths.Select(path => new SweepAxis(path, [.. GetSizes(n).Select(YamlText.ParseValue)]))];

    public static bool IsUsedBy(ScenarioFile file)
    {
        var sizes = GetSizes(file.Cluster.Node.Quorum.N);
        return file.Sweep.Select(axis => axis.Path).Order(StringComparer.Ordinal).SequenceEqual(Paths)
            && file.Sweep.All(axis => axis.Values.Select(ScenarioTree.FormatValue).SequenceEqual(sizes));
    }

    /// <summary>Returns the reason that N is too large, or null.</summary>
    public static string? Check(int n) =>
        n > MaxReplicas ? TextTemplate.Format(SetupText.TooManyQuorums, MaxReplicas) : null;

    private static string[] GetSizes(int n) =>
        [.. Enumerable.Range(1, n).Select(size => TextTemplate.Format("{0}", size))];
}
