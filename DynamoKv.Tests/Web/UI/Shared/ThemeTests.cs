// Tests that text and graphics have enough contrast in both the light and the dark theme.
using System.Text.RegularExpressions;
using DynamoKv.Web.UI.Shared;
using MudBlazor;
using MudBlazor.Utilities;

namespace DynamoKv.Tests.UI.Shared;

public sealed partial class ThemeTests
{
    private const double MinTextContrast = 4.5; // WCAG 2.1, criterion 1.4.3.
    private const double MinGraphicsContrast = 3; // WCAG 2.1, criterion 1.4.11.

    private static readonly string StyleSheet = File.ReadAllText(Repository.GetPath("DynamoKv.Web/UI/wwwroot/app.css"));

    [Theory]
    [InlineData(":root")]
    [InlineData(".is-dark")]
    public void Every_style_sheet_color_has_enough_contrast_with_its_background(string themeSelector)
    {
        var colors = ReadColors(themeSelector);
        string[] textColors = ["text", "quiet", "primary", "bad", "good", "warning", .. colors.Keys.Where(name => name.StartsWith("look-", StringComparison.Ordinal))];
        string[] nodeColors = [.. colors.Keys.Where(name => name.StartsWith("node-", StringComparison.Ordinal))];

        foreach (var background in (string[])["ground", "stage", "desk", "soft"])
        {
            Assert.All(textColors, name => AssertContrast(name, background, MinTextContrast));
            AssertContrast("field-line", background, MinGraphicsContrast);
        }

        Assert.All(nodeColors, name => AssertContrast(name, "stage", MinGraphicsContrast));
        Assert.All(["text", "quiet", "bad", "good"], name => Assert.True(GetContrastRatio(colors[name], colors["selected"]) >= MinTextContrast, $"{name} where it is selected"));
        Assert.True(GetContrastRatio(colors["on-primary"], colors["primary"]) >= MinTextContrast);
        Assert.True(GetContrastRatio(ReadColors(":root")["on-slip"], colors["slip"]) >= MinTextContrast);

        void AssertContrast(string name, string background, double minimum)
        {
            var ratio = GetContrastRatio(colors[name], colors[background]);
            Assert.True(ratio >= minimum, $"{name} on {background}: {ratio:0.00}");
        }
    }

    [Theory]
    [InlineData(":root", false)]
    [InlineData(".is-dark", true)]
    public void The_style_sheet_and_the_component_library_use_the_same_colors(string themeSelector, bool isDark)
    {
        var colors = ReadColors(themeSelector);
        Palette palette = isDark ? Theme.Current.PaletteDark : Theme.Current.PaletteLight;
        Assert.Equal(
            [colors["text"], colors["quiet"], colors["stage"], colors["primary"], colors["line"], colors["field-line"], colors["bad"], colors["good"]],
            [palette.TextPrimary, palette.TextSecondary, palette.Surface, palette.Primary, palette.LinesDefault, palette.LinesInputs, palette.Error, palette.Success]);
        Assert.Equal([colors["desk"], colors["warning"]], [palette.Background, palette.Warning]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Notice_text_has_enough_contrast_with_its_background(bool isDark)
    {
        Palette palette = isDark ? Theme.Current.PaletteDark : Theme.Current.PaletteLight;
        (string Name, MudColor Ground, MudColor Text)[] notices =
        [
            ("info", palette.Info, palette.InfoContrastText), ("success", palette.Success, palette.SuccessContrastText),
            ("warning", palette.Warning, palette.WarningContrastText), ("error", palette.Error, palette.ErrorContrastText),
            ("primary", palette.Primary, palette.PrimaryContrastText),
        ];

        Assert.All(
            notices,
            notice =>
                Assert.True(
                    GetContrastRatio(notice.Ground, notice.Text) >= MinTextContrast,
                    $"{notice.Name}: {GetContrastRatio(notice.Ground, notice.Text):0.0}"));
    }

    [Fact]
    public void The_contrast_ratio_of_black_and_white_is_21() =>
        Assert.Equal(21, GetContrastRatio(new MudColor("#000000"), new MudColor("#FFFFFF")), 6);

    private static Dictionary<string, MudColor> ReadColors(string themeSelector)
    {
        var from = StyleSheet.IndexOf($"\n{themeSelector} {{", StringComparison.Ordinal);
        return ColorVariableRegex()
            .Matches(StyleSheet[from..StyleSheet.IndexOf('}', from)])
            .ToDictionary(match => match.Groups[1].Value, match => new MudColor(match.Groups[2].Value));
    }

    [GeneratedRegex("--([a-z0-9-]+): (#[0-9A-F]{6});")]
    private static partial Regex ColorVariableRegex();

    private static double GetContrastRatio(MudColor one, MudColor other)
    {
        var (brighter, darker) = (Math.Max(GetLuminance(one), GetLuminance(other)), Math.Min(GetLuminance(one), GetLuminance(other)));
        return (brighter + 0.05) / (darker + 0.05);
    }

    private static double GetLuminance(MudColor color) => (0.2126 * LinearizeChannel(color.R)) + (0.7152 * LinearizeChannel(color.G)) + (0.0722 * LinearizeChannel(color.B));

    private static double LinearizeChannel(byte part) => part / 255.0 is var share && share <= 0.03928 ? share / 12.92 : Math.Pow((share + 0.055) / 1.055, 2.4);
}
