using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Practice;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>A small simulation that supplies the content of a figure.</summary>
internal sealed class FigureRun : IDisposable
{
    private readonly ScenarioRunner _runner;

    /// <param name="sections">The sections of a scenario. The name KEY stands for <see cref="Key"/>.</param>
    public FigureRun(string sections)
    {
        var file = ScenarioReader.Require(
            "dynamokv: 2\nname: figure\nuntil: 1m\n" + sections.Replace("KEY", $"'{Key}'", StringComparison.Ordinal));
        file = file with { Cluster = file.Cluster with { Profile = ProtocolProfile.Plain } };
        file = DefaultedField.Bandwidth.SetDefault(DefaultedField.Preload.SetDefault(file));
        _runner = new ScenarioRunner(file, file.Seed, new MemoryStoreFactory());
    }

    /// <summary>A key whose replicas are A, B and C on a ring of five nodes with 8 tokens per node.</summary>
    public static Key Key { get; } = FindKey();

    public IReadOnlyList<LogEntry> Log => _runner.Run.Log;

    public static string? ValueOf(NodeView node) => ValueOf(node.Rows.GetValueOrDefault(Key));

    public static string? HintOf(NodeView node) =>
        ValueOf(node.Hints.Values.SelectMany(hints => hints.Values).FirstOrDefault()?.Versions);

    public static string? ValueOf(OperationView read) => ValueOf((read.Response as ClientResponse.Read)?.Versions);

    public ClusterSnapshot RunTo(int milliseconds)
    {
        _runner.Run.RunUntil(Instant.After(TimeSpan.FromMilliseconds(milliseconds)));
        return LessonMoment.Of(_runner, 0).Snapshot;
    }

    public void Dispose() => _runner.Dispose();

    private static string? ValueOf(SiblingSet? versions) =>
        versions is { HasLiveValue: true } ? versions.Siblings[0].ValueAsText() : null;

    private static Key FindKey()
    {
        var nodes = PaperNotation.Nodes(5);
        var ring = HashRing.Build(nodes.Select(node => new RingMember(node, 8)), new());
        return Enumerable.Range(0, 1_000).Select(number => Key.Of($"cart:{number}"))
            .First(key => ring.PreferenceListOf(key, 3).SequenceEqual(nodes[..3]));
    }
}
