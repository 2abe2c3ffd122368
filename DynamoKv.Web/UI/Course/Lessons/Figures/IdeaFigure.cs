using System.Collections.Concurrent;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>A figure of one idea. Its whole state is one position, for which the engine computes the content.</summary>
/// <param name="Positions">The label of each position of the slider, or of each toggle.</param>
internal sealed record IdeaFigure(string[] Positions, int InitialPosition, Action<FigureCanvas, int> Paint)
{
    private readonly ConcurrentDictionary<int, FigureCanvas> _canvases = [];

    /// <summary>True if the figure has toggles instead of a slider. Its position then has one bit per toggle.</summary>
    public bool HasToggles { get; init; }

    public int LastPosition => (HasToggles ? 1 << Positions.Length : Positions.Length) - 1;

    public static IdeaFigure Of(FigureKind kind) => kind switch
    {
        FigureKind.Outages => ScaleFigures.Outages,
        FigureKind.Replication => ReplicaFigures.Replication,
        FigureKind.ConsistentHashing => PlacementFigures.ConsistentHashing,
        FigureKind.VirtualNodes => PlacementFigures.VirtualNodes,
        FigureKind.VectorClocks => VersionFigures.VectorClocks,
        FigureKind.ClockGrowth => VersionFigures.ClockGrowth,
        FigureKind.ClockSkew => VersionFigures.ClockSkew,
        FigureKind.Quorums => ReplicaFigures.Quorums,
        FigureKind.Staleness => TimingFigures.Staleness,
        FigureKind.HintedHandoff => ReplicaFigures.HintedHandoff,
        FigureKind.MerkleTree => MerkleFigures.Tree,
        FigureKind.MerkleCost => MerkleFigures.Cost,
        FigureKind.Gossip => TimingFigures.Gossip,
        FigureKind.WriteBuffer => TimingFigures.WriteBuffer,
        FigureKind.Modulo => PlacementFigures.Modulo,
        FigureKind.PartitionStrategies => PlacementFigures.Strategies,
        FigureKind.Cap => ReplicaFigures.Cap,
        FigureKind.PreferenceList => RoutingFigures.PreferenceList,
        FigureKind.DataCenters => RoutingFigures.DataCenters,
        FigureKind.Ring => RingWalkFigure.Figure,
        FigureKind.Phi => DetectorFigures.Phi,
        FigureKind.RequestTimeout => RequestTimeoutFigure.Figure,
        FigureKind.Techniques => SummaryFigures.Techniques,
        FigureKind.Linearizability => LinearizabilityFigure.Figure,
        FigureKind.TruncatedClock => TruncatedClockFigure.Figure,
        FigureKind.LastingRemoval => LastingRemovalFigure.Figure,
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "Unknown figure."),
    };

    public static IdeaFigure Over(int[] values, string label, int initial, Action<FigureCanvas, int> paint) => new(
        [.. values.Select(value => TextTemplate.Format(label, value))],
        Array.IndexOf(values, initial),
        (canvas, position) => paint(canvas, values[position]));

    /// <summary>Creates a figure that has one position, and therefore no slider.</summary>
    public static IdeaFigure Still(Action<FigureCanvas> paint) => new([""], 0, (canvas, _) => paint(canvas));

    public static bool IsOn(int position, int bit) => (position & (1 << bit)) != 0;

    /// <summary>Returns the figure at a position. It is the same for every student, so it is computed once.</summary>
    public FigureCanvas Draw(int position) => _canvases.GetOrAdd(position, _ =>
    {
        var canvas = new FigureCanvas();
        Paint(canvas, position);
        return canvas;
    });
}
