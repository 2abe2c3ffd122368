// Tests that node colors are distinct and readable in both themes.
using System.Numerics;
using System.Text.RegularExpressions;
using DynamoKv.Web.UI.Shared;
using MudBlazor.Utilities;

namespace DynamoKv.Tests.UI.Shared;

public sealed partial class NodeColorTests
{
    private const double MinTextContrast = 4.5; // WCAG 2.1, criterion 1.4.3.
    private const double MinGraphicsContrast = 3; // WCAG 2.1, criterion 1.4.11.
    private const double MaxHueShiftDegrees = 25;
    private const float MinColorDistance = 0.085F; // Measured in OKLab, a perceptually uniform color space.

    // Below this distance, a node color could be mistaken for the yellow of a value label.
    private const float MinDistanceFromLabelColor = 0.14F;
    private const float MinLabelChroma = 0.12F; // Below this saturation in OKLab, a small yellow mark looks white.

    private static readonly string StyleSheet = string.Join('\n', new[] { "app.css", "lab.css" }
        .Select(name => File.ReadAllText(Repository.GetPath($"DynamoKv.Web/UI/wwwroot/{name}"))));

    public static TheoryData<int> NodeNumbers => [.. Enumerable.Range(1, NodeStyle.HueCount)];

    [Theory]
    [MemberData(nameof(NodeNumbers))]
    public void Each_node_color_is_readable_and_consistent_in_both_themes(int node)
    {
        var (light, dark) = (ReadColor($"node-{node}", isDark: false), ReadColor($"node-{node}", isDark: true));
        var letter = Regex.Match(StyleSheet, @"^(\.hue-[^{]*) \{ --on-hue: var\(--([a-z-]+)\)", RegexOptions.Multiline) is { Success: true } others
            && others.Groups[1].Value.Split(", ").Contains($".hue-{node - 1}") ? others.Groups[2].Value : "stage";
        Assert.InRange(GetContrastRatio(light, ReadColor(letter, isDark: false)), MinTextContrast, 21);
        Assert.InRange(GetContrastRatio(dark, letter == "stage" ? ReadColor(letter, isDark: true) : ReadColor(letter, isDark: false)), MinTextContrast, 21);
        var distance = Math.Abs(light.H - dark.H);
        Assert.InRange(Math.Min(distance, 360 - distance), 0, MaxHueShiftDegrees);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void All_twelve_node_colors_are_distinguishable(bool isDark)
    {
        var colors = Enumerable.Range(1, NodeStyle.HueCount).Select(node => ToOklab(ReadColor($"node-{node}", isDark))).ToArray();
        Assert.Equal(12, colors.Length);
        Assert.All(
            colors.SelectMany((one, index) => colors.Skip(index + 1).Select(other => Vector3.Distance(one, other))),
            distance => Assert.InRange(distance, MinColorDistance, 1));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void No_node_color_resembles_the_value_label_color(bool isDark)
    {
        var labelColor = ToOklab(ReadColor("slip", isDark));
        Assert.All(
            Enumerable.Range(1, NodeStyle.HueCount),
            node =>
                Assert.InRange(
                    Vector3.Distance(labelColor, ToOklab(ReadColor($"node-{node}", isDark))), MinDistanceFromLabelColor,
                    1));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Value_label_text_has_enough_contrast(bool isDark) =>
        Assert.InRange(GetContrastRatio(ReadColor("slip", isDark), ReadColor("on-slip", isDark: false)), 7, 21);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_value_label_color_is_clearly_yellow(bool isDark)
    {
        var color = ReadColor("slip", isDark);
        Assert.InRange(color.H, 40, 60);
        Assert.InRange(new Vector2(ToOklab(color).Y, ToOklab(color).Z).Length(), MinLabelChroma, 1);
    }

    private static MudColor ReadColor(string name, bool isDark) => new(ThemeRuleRegex().Matches(StyleSheet)
        .Where(rule => rule.Groups[1].Value == (isDark ? ".is-dark" : ":root"))
        .Select(rule => Regex.Match(rule.Groups[2].Value, $@"--{name}: (#\w+);"))
        .First(found => found.Success).Groups[1].Value);

    private static double GetContrastRatio(MudColor one, MudColor other)
    {
        var (brighter, darker) = (Math.Max(GetLuminance(one), GetLuminance(other)), Math.Min(GetLuminance(one), GetLuminance(other)));
        return (brighter + 0.05) / (darker + 0.05);
    }

    private static Vector3 ToOklab(MudColor color)
    {
        var (r, g, b) = (LinearizeChannel(color.R), LinearizeChannel(color.G), LinearizeChannel(color.B));
        var (l, m, s) = (
            Math.Cbrt((0.4122 * r) + (0.5363 * g) + (0.0514 * b)), Math.Cbrt((0.2119 * r) + (0.6807 * g) + (0.1074 * b)), Math.Cbrt((0.0883 * r) + (0.2817 * g) + (0.63 * b)));
        return new Vector3(
            (float)((0.2105 * l) + (0.7936 * m) - (0.0041 * s)), (float)((1.978 * l) - (2.4286 * m) + (0.4506 * s)), (float)((0.0259 * l) + (0.7828 * m) - (0.8087 * s)));
    }

    private static double GetLuminance(MudColor color) => (0.2126 * LinearizeChannel(color.R)) + (0.7152 * LinearizeChannel(color.G)) + (0.0722 * LinearizeChannel(color.B));

    private static double LinearizeChannel(byte part) => part / 255.0 is var share && share <= 0.03928 ? share / 12.92 : Math.Pow((share + 0.055) / 1.055, 2.4);

    [GeneratedRegex(@"^(:root|\.is-dark) \{(.*?)\}", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex ThemeRuleRegex();
}
