// Tests the style and routing of the arrows between versions.
using System.Text.RegularExpressions;
using Bunit;
using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Tests.Projections.Graphs;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Versions;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Versions;

public sealed partial class VersionArrowTests : ViewTestBase
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_version_overwritten_without_being_read_has_a_dashed_arrow(bool isBlind)
    {
        var key = Key.Of("drink");
        var first = Harness.SubmitAsync(SessionTestHarness.CreatePut("drink", "milk"));
        AdvanceTicks(20);
        var seen = isBlind ? null : Assert.IsType<ClientResponse.Written>(await SessionTestHarness.WithTimeout(first)).Context;
        _ = Harness.SubmitAsync(new ClientRequest.Put(default, key, RequestOptions.None, WriteContent.Text("tea"), seen, false));
        AdvanceTicks(20);

        var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = key })));

        Assert.Equal(isBlind, view.Find(".version-edge").ClassList.Contains("is-dashed"));
    }

    [Fact]
    public void Siblings_that_wrap_share_a_labeled_frame_with_one_incoming_arrow()
    {
        using var example = new DynamoFigureThreeRun();
        var siblings = example.Graph.Versions.Select(version => version with { Parents = [], IsCurrent = true }).ToImmutableArray();
        var fold = new VisibleVersionGraph(example.Graph with { Versions = MakeConcurrent(siblings) }, 3, [.. siblings.Select(version => version.Written.Dot)]);

        var layout = LayOut(fold, 4 * CardWidth);

        var frame = Assert.Single(layout.Frames);
        Assert.Equal((2, "5 concurrent siblings"), (layout.Versions.DistinctBy(version => version.Row).Count(), frame.Label));
        Assert.All(layout.Versions, version => Assert.True(version.Y > frame.Y && version.Bottom < frame.Y + frame.Height));
        Assert.EndsWith(VersionPaths.Format(frame.Y - 3), Assert.Single(layout.EdgesFromHidden).Path, StringComparison.Ordinal);
        Assert.Empty(LayOut(fold, 6 * CardWidth).Frames);
    }

    [Fact]
    public void An_arrow_routed_around_a_sibling_does_not_start_above_that_sibling()
    {
        using var example = new DynamoFigureThreeRun();
        var versions = MakeConcurrent([.. example.Graph.Versions.Select(version => version with { Parents = [], IsCurrent = false })]);
        var parent = versions[0].Written.Dot;
        var (first, last) = (versions[1] with { Parents = [parent] }, versions[4] with { Parents = [parent] });
        var graph = example.Graph with { Versions = [versions[0], first, versions[2], versions[3], last] };

        var layout = LayOut(VisibleVersionGraph.ShowAll(graph), CardWidth);

        var path = layout.Edges.Single(edge => edge.To == last.Written.Dot).Path;
        var (from, detourX) = (ExtractCoordinate(StartXRegex(), path), ExtractCoordinate(DetourXRegex(), path));
        var between = layout.Versions[1];
        Assert.False(Math.Abs(from - between.CenterX) < 20, $"The arrow starts at {from}, too close to the arrow for the version at {between.CenterX}.");
        Assert.False(detourX > between.X - 6 && detourX < between.Right + 6, $"The arrow passes at {detourX}, beside {between.X}.");
    }

    [Fact]
    public void A_sibling_is_never_drawn_as_the_ancestor_of_another_sibling()
    {
        using var example = new DynamoFigureThreeRun();
        var chain = example.Graph with { Versions = [.. example.Graph.Versions.Select((version, index) => version with { IsCurrent = index > 0 })] };

        var layout = LayOut(VisibleVersionGraph.ShowAll(chain), 6 * CardWidth);

        Assert.Single(layout.Edges);
        Assert.Equal([0, 1, 1, 1, 1], layout.Versions.Select(version => version.Row));
    }

    // Clears each version's context so that all versions are concurrent.
    private static ImmutableArray<GraphVersion> MakeConcurrent(ImmutableArray<GraphVersion> versions) =>
        [.. versions.Select(version => version with { Written = version.Written with { Seen = VectorClock.Empty } })];

    private static double ExtractCoordinate(Regex pattern, string path) => double.Parse(pattern.Match(path).Groups[1].Value, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"^M([\d.]+)")]
    private static partial Regex StartXRegex();

    [GeneratedRegex(@"H[\d.]+Q([\d.]+)")]
    private static partial Regex DetourXRegex();
}
