using Bunit;
using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Versions;

namespace DynamoKv.Tests.UI.Views;

/// <summary>A base class for view tests. Provides a simulation that has already run for a few seconds.</summary>
public abstract class ViewTestBase : ComponentTestBase
{
    private protected const double CardWidth = 140;

    private protected RecordingViewHost Host { get; } = new();

    private protected IClusterSession Session => Harness.Main;

    private protected ViewContext GetContextAt(long cursor, Selection? selection = null)
    {
        using var viewer = new RunViewer(Session, Harness.Time, cursor);
        return new ViewContext(Session, viewer.State, selection ?? Selection.None, Host);
    }

    private protected ViewContext GetLatestContext(Selection? selection = null) => GetContextAt(long.MaxValue, selection);

    /// <summary>
    /// Returns a seeded random sample of event numbers that includes the start and the end of the run.
    /// </summary>
    private protected IEnumerable<long> SampleEventNumbers(int count, ulong seed)
    {
        var random = new DeterministicRandom(seed).Stream("moments");
        var head = Session.LastEvent;
        return Enumerable.Range(0, count).Select(index => index switch { 0 => 0, 1 => head, _ => random.NextInt32((int)head + 1) });
    }

    private protected VersionLayout LayOut(VisibleVersionGraph visible, double width) =>
        VersionLayout.Create(
            visible, width, new VersionCard(visible.Graph, GetLatestContext(), CardWidth, isDetailed: false));

    private protected IRenderedComponent<DrawingView> RenderVersions(VersionGraph graph, double width, double height) =>
        BunitContext.Render<DrawingView>(with =>
            with.Add(it => it.Drawing, new VersionPainter(graph, GetLatestContext()).Paint(new Extent(width, height))
                .Drawing));
}
