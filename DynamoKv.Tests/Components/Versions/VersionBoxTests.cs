using DynamoKv.Tests.Projections.Graphs;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Components.Versions;

namespace DynamoKv.Tests.Components.Versions;

/// <summary>A value stays within its box, in whatever script.</summary>
public sealed class VersionBoxTests
{
    // Widths of DejaVu Sans Bold in Chromium, in parts of the size; its ellipsis has 1.
    [Theory]
    [InlineData('Щ', 1.3)]
    [InlineData('ж', 1.0)]
    [InlineData('Ω', 0.9)]
    [InlineData('Ü', 0.8)]
    [InlineData('=', 0.8)]
    [InlineData('★', 0.9)]
    public void No_line_of_wide_letters_runs_over_the_frame(char letter, double width)
    {
        using var figure = new FigureThreeRun();
        var first = figure.Graph.Versions[0];
        var written = first.Written with { Version = Rows.Value(new string(letter, 200)).Siblings[0] };

        var lines = VersionBox.Of(figure.Graph, first with { Written = written }).Value;

        Assert.All(lines.Select(line => string.Concat(line.Select(word => word.Text))), line => Assert.InRange(
            17 * ((line.Count(one => one == letter) * width) + line.Count(one => one == '…')), 1, VersionBox.Width - VersionBox.Left));
    }
}
