// Tests that labels in the space-time diagram never overlap at any zoom level.
using CsCheck;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Flow.Geometry;

namespace DynamoKv.Tests.UI.Views.Flow;

public sealed class FlowLabelLayoutTests : FlowViewTestBase
{
    private static readonly Gen<FlowLabel> LabelGenerator =
        Gen.Select(Gen.Int[0, 1000], Gen.Int[0, 60], Gen.Int[-80, 10], Gen.Int[1, 160]).Select((x, y, left, width) => new FlowLabel(x, left, left + width, y));

    private static readonly Gen<double> MagnificationGenerator = Gen.Double[-2, 6].Select(Math.Exp);

    [Fact]
    public void Visible_labels_never_overlap() =>
        Gen.Select(LabelGenerator.List[0, 40], MagnificationGenerator).ForAll((labels, magnification) => Assert.Empty(FindOverlaps(labels, magnification)), iter: 2_000);

    [Fact]
    public void Zooming_in_never_hides_a_label() =>
        Gen.Select(LabelGenerator.List[1, 40], MagnificationGenerator, MagnificationGenerator).ForAll(
            (labels, one, other) =>
            {
                var fits = FlowLabelLayout.ComputeMinZooms(labels, []);
                Assert.Equal(0, fits[0]);
                Assert.All(fits, fit => Assert.True(fit > Math.Min(one, other) || fit <= Math.Max(one, other)));
            },
            iter: 500);

    [Fact]
    public void A_label_is_hidden_only_if_another_label_would_overlap_it() =>
        LabelGenerator.List[0, 30].ForAll(
            labels =>
            {
                var fits = FlowLabelLayout.ComputeMinZooms(labels, []);
                for (var index = 0; index < fits.Length; index++)
                {
                    // Just below this label's minimum zoom, an earlier label is visible and overlaps it.
                    var below = fits[index] * (1 - 1e-6);
                    Assert.True(
                        fits[index] == 0 || double.IsInfinity(fits[index])
                            || Enumerable.Range(0, index)
                                .Any(
                                    before =>
                                        fits[before] <= below
                                            && Intersects(labels[index], labels[before], below, gap: 4)),
                        $"Label {index} is hidden up to zoom {fits[index]}.");
                }
            },
            iter: 500);

    [Fact]
    public void Labels_of_a_real_run_do_not_overlap_in_narrow_or_wide_panes()
    {
        InjectFaults();
        var count = 0;
        foreach (var moment in SampleEventNumbers(20))
        {
            var window = FlowLogWindow.Read(Harness.Main, moment, FlowScene.MaxLines, isBackgroundShown: true);
            var facts = FlowDataBuilder.Build(window.InitialSnapshot, window.Entries, Harness.Main.SnapshotAt(moment).Now, isBackgroundShown: true);
            foreach (var isCausal in (bool[])[false, true])
            {
                var scene = FlowScene.Create(facts, isCausal);
                foreach (var width in (double[])[0.24, 0.7, 3, 40])
                {
                    var shown = GetVisibleLabels(scene, width);
                    count += shown.Count;
                    Assert.All(GetAllPairs(shown), pair => Assert.False(Intersects(pair.One, pair.Other, width)));
                    Assert.All(scene.Operations.Where(call => call.MinLabelZoom <= width).Select(FlowSceneLabelLayout.CreateLabel), label => Assert.True(
                        (label.X * width) + label.Left >= -0.01 && (label.X * width) + label.Right <= (FlowScale.Width * width) + 0.01, "A label is clipped by the edge."));
                    Assert.All(scene.Operations.Where(call => call.MinLabelZoom <= width), call => Assert.All(
                        FlowSceneLabelLayout.GetObstacles(scene), obstacle => Assert.False(
                            Intersects(FlowSceneLabelLayout.CreateLabel(call), obstacle, width))));
                }

                Assert.Contains(scene.Ticks, tick => tick is { X: FlowScale.Width, MinLabelZoom: 0 });
            }
        }

        Assert.True(count > 500, $"Only {count} labels are visible.");
    }

    [Theory]
    [InlineData(0.3)]
    [InlineData(0.7)]
    [InlineData(3)]
    public void Time_axis_ticks_are_round_numbers_and_evenly_spaced(double magnification)
    {
        var window = FlowLogWindow.Read(Harness.Main, Harness.Main.LastEvent, FlowScene.MaxLines, isBackgroundShown: true);
        var facts = FlowDataBuilder.Build(window.InitialSnapshot, window.Entries, Snapshot.Now, isBackgroundShown: true);
        var ticks = FlowScene.Create(facts, isCausal: false).Ticks.Where(tick => tick.X < FlowScale.Width && tick.MinLabelZoom <= magnification).OrderBy(tick => tick.X).ToArray();
        Assert.True(ticks.Length > 1, $"Only {ticks.Length} times are shown.");
        var milliseconds = ticks.Select(tick => (long)Math.Round(double.Parse(tick.Name.Split(' ')[0], CultureInfo.InvariantCulture) * 1_000)).ToArray();
        var step = milliseconds[1] - milliseconds[0];
        Assert.Matches("^[15]0*$", step.ToString(CultureInfo.InvariantCulture));
        Assert.All(milliseconds, (time, index) => Assert.Equal((milliseconds[0] / step * step) + (index * step), time));
    }

    private static List<FlowLabel> GetVisibleLabels(FlowScene scene, double magnification) =>
    [
        .. scene.Operations.Where(call => call.MinLabelZoom <= magnification).Select(FlowSceneLabelLayout.CreateLabel),
        .. scene.NodeSpans.Where(span => span.MinLabelZoom <= magnification).Select(span => FlowLabel.StartingAt(span.X1, span.Y + 4, FlowFormatter.FormatLabel(span.Span), 4)),
        .. scene.Ticks.Where(tick => tick.X is not (0 or FlowScale.Width) && tick.MinLabelZoom <= magnification)
            .Select(tick => FlowLabel.CenteredAt(tick.X, scene.Height, tick.Name)),
    ];

    private static IEnumerable<(FlowLabel One, FlowLabel Other)> FindOverlaps(IReadOnlyList<FlowLabel> labels, double magnification)
    {
        var fits = FlowLabelLayout.ComputeMinZooms(labels, []);
        return GetAllPairs([.. labels.Where((_, index) => fits[index] <= magnification)]).Where(pair => Intersects(pair.One, pair.Other, magnification));
    }

    private static IEnumerable<(FlowLabel One, FlowLabel Other)> GetAllPairs(IReadOnlyList<FlowLabel> labels) =>
        labels.SelectMany((one, index) => labels.Skip(index + 1).Select(other => (one, other)));

    private static bool Intersects(FlowLabel label, FlowLabelObstacle obstacle, double magnification) =>
        Math.Abs(label.Baseline - obstacle.Baseline) < FlowLabelLayout.LineHeight
        && (label.X * magnification) + label.Left < obstacle.X2 * magnification
        && obstacle.X1 * magnification < (label.X * magnification) + label.Right;

    /// <summary>Returns true if the bounding boxes of the two labels overlap. Serves as a test oracle.</summary>
    private static bool Intersects(FlowLabel one, FlowLabel other, double magnification, double gap = 0) =>
        Math.Abs(one.Baseline - other.Baseline) < FlowLabelLayout.LineHeight
        && (one.X * magnification) + one.Left < (other.X * magnification) + other.Right + gap
        && (other.X * magnification) + other.Left < (one.X * magnification) + one.Right + gap;
}
