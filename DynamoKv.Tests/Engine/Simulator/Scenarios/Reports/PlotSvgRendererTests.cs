// Tests that plots are exported as standalone SVG files with no overlapping text.
using System.Xml.Linq;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Tests.Scenarios.Reports;

public sealed class PlotSvgRendererTests
{
    private static readonly XNamespace SvgNamespace = "http://www.w3.org/2000/svg";

    private static readonly Plot SamplePlot = new()
    {
        Title = "Fresh <reads>",
        XLabel = "time (ms)",
        YLabel = "share",
        Bands = [new PlotBand("p1 & p2", 2, 4)],
        Lines =
        [
            new PlotLine("predicted", [(1, 0.5), (3, 0.75), (5, 1)]),
            new PlotLine("measured\u0001", [(1, 0.52), (5, 0.99)])
                { IsMarksOnly = true, Spreads = [new Interval(0.4, 0.6), new Interval(0.9, 1)] },
        ],
    };

    [Fact]
    public void Exported_svg_does_not_depend_on_external_styles_or_resources()
    {
        var text = SamplePlot.ToSvg();
        var svg = XDocument.Parse(text).Root!;

        Assert.DoesNotMatch(@"var\(|currentColor|Canvas|url\(|<style|class=|href", text);
        Assert.Equal($"0 0 {svg.Attribute("width")!.Value} {svg.Attribute("height")!.Value}", svg.Attribute("viewBox")!.Value);
        Assert.Equal("#ffffff", svg.Element(SvgNamespace + "rect")!.Attribute("fill")!.Value);
        Assert.All(svg.Descendants().Attributes("stroke"), stroke => Assert.Matches("^#[0-9a-f]{6}$", stroke.Value));
    }

    [Fact]
    public void Exported_svg_has_a_title_a_description_and_a_legend()
    {
        var svg = XDocument.Parse(SamplePlot.ToSvg()).Root!;

        Assert.Equal("Fresh <reads>", svg.Element(SvgNamespace + "title")!.Value);
        MessageAssert.ContainsInOrder(svg.Element(SvgNamespace + "desc")!.Value, "predicted: 3 ", "share", "0.5 to 1.");
        Assert.Contains(svg.Descendants(SvgNamespace + "title"), title => title.Value == "p1 & p2");
        Assert.Contains(svg.Elements(SvgNamespace + "text"), text => text.Value == "Fault active");
    }

    [Theory]
    [InlineData(1, "r = 1", "1")]
    [InlineData(6, "anti_entropy = { every: 2s }, read_repair = async", "exponential, 6ms")]
    [InlineData(20, "count = 100", "30,000")]
    [InlineData(10, "a name without an end that goes on and on and on and on and on and on and on and on and on", "lognormal, 4ms, 1.5, and more than that")]
    public void Labels_do_not_overlap_or_extend_outside_the_image(int count, string name, string categoryLabel)
    {
        var values = Enumerable.Range(0, count).Select(x => ((double)x, 40_000.0 * (x + 1))).ToImmutableArray();
        var svg = XDocument.Parse((SamplePlot with
        {
            Title = "A title that is longer than one line of the picture, as some are",
            Lines = [.. Enumerable.Range(0, count).Select(line => new PlotLine($"{name} {line}", values))],
            XPlaces = [.. values.Select(value => (value.Item1, categoryLabel))],
            XRange = (-0.5, count - 0.5),
        }).ToSvg()).Root!;

        var boxes = svg.Elements(SvgNamespace + "text").Where(text => text.Attribute("transform") is null)
            .Select(GetBoundingBox).ToArray();
        var slanted = svg.Elements(SvgNamespace + "text").Where(text => text.Attribute("transform")?.Value.StartsWith("rotate(-45", StringComparison.Ordinal) == true).ToArray();
        var (width, height) = (GetNumericAttribute(svg, "width"), GetNumericAttribute(svg, "height"));
        Assert.All(boxes, box => Assert.True(box.Left >= 0 && box.Right <= width && box.Top >= 0 && box.Bottom <= height, $"{box} is outside {width} x {height}"));
        Assert.All(slanted, text => Assert.True(GetNumericAttribute(text, "x") - (SvgTextLayout.EstimateWidth(text.Value) * 0.71) >= 0, text.Value));
        Assert.All(slanted.Zip(slanted.Skip(1)), pair => Assert.True(GetNumericAttribute(pair.Second, "x") - GetNumericAttribute(pair.First, "x") >= 15));
        Assert.All(
            boxes.SelectMany((box, index) => boxes.Skip(index + 1).Select(other => (box, other))),
            pair =>
                Assert.False(
                    pair.box.Left < pair.other.Right && pair.other.Left < pair.box.Right
                        && pair.box.Top < pair.other.Bottom && pair.other.Top < pair.box.Bottom,
                    $"{pair}"));
    }

    private static (string Text, double Left, double Right, double Top, double Bottom) GetBoundingBox(XElement text)
    {
        var (x, y, width) = (GetNumericAttribute(text, "x"), GetNumericAttribute(text, "y"), SvgTextLayout.EstimateWidth(text.Value));
        var left = text.Attribute("text-anchor")?.Value switch { "end" => x - width, "middle" => x - (width / 2), _ => x };
        return (text.Value, left, left + width, y - 11, y + 3);
    }

    private static double GetNumericAttribute(XElement element, string name) =>
        double.Parse(element.Attribute(name)!.Value, CultureInfo.InvariantCulture);
}
