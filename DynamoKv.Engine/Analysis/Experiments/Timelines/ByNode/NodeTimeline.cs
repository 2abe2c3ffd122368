// What each node did in one run. All times are in microseconds.
using System.Text.Json.Serialization;

namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>The state of a node during a <see cref="NodeSpan"/>.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<NodeSpanKind>))]
internal enum NodeSpanKind
{
    /// <summary>The node is running, and is the target of a fault.</summary>
    Fault,
    Down,

    /// <summary>The node has not joined yet.</summary>
    Absent,
}

/// <summary>A time in which a node was not running normally.</summary>
internal sealed record NodeSpan(NodeSpanKind Kind, long From, long Until);

/// <summary>One of the <see cref="RunTimeline.Periods"/>.</summary>
internal sealed record NodePeriod(RunPeriod Period, long From, long Until);

/// <summary>One node's <see cref="PackedNodeValues"/>.</summary>
internal sealed record NodeTrack(string Node, byte[] Periods)
{
    /// <summary>Null if only the periods were kept.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public byte[]? Intervals { get; init; }

    /// <summary>Null if there are none, or only the periods were kept.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<NodeSpan>? Spans { get; init; }
}

/// <summary>The values of every node in the intervals and periods of one run.</summary>
/// <param name="Metrics">The words of the metrics that could be observed.</param>
/// <param name="Tracks">The nodes, in the order in which they started.</param>
internal sealed record NodeTimeline(
    ulong Seed, ImmutableArray<string> Metrics, long Length, long Width, ImmutableArray<NodePeriod> Periods,
    ImmutableArray<NodeTrack> Tracks)
{
    /// <summary>The number of a cell's first seeds whose intervals are in the result files.</summary>
    public const int MaxDetailedRuns = 10;

    /// <summary>The highest values among the nodes that have no intervals, or null if all nodes have them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public byte[]? OtherIntervals { get; init; }

    public TimelineGrid GetGrid() => new(Length, Width);

    public bool Has(MetricDefinition metric) => Metrics.Contains(metric.Word);

    /// <summary>Returns the index of the period that compares nodes: during the faults, or else the last.</summary>
    public int GetComparedPeriod() => Periods is [{ Period: RunPeriod.During }, ..] ? 0
        : Periods is [_, { Period: RunPeriod.During }, ..] ? 1
        : Periods.Length - 1;

    public double?[] ReadPeriods(NodeTrack track, MetricDefinition metric) =>
        PackedNodeValues.Read(track.Periods, Metrics, metric, Periods.Length);

    public double?[] ReadIntervals(byte[]? packed, MetricDefinition metric) =>
        PackedNodeValues.Read(packed, Metrics, metric, GetGrid().Count);

    public NodeTimeline WithoutIntervals() => this with
    {
        Tracks = [.. Tracks.Select(track => new NodeTrack(track.Node, track.Periods))],
        OtherIntervals = null,
    };
}
