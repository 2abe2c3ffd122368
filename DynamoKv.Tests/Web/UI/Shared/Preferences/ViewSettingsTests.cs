// Tests the user settings that are saved in browser storage.
using DynamoKv.Web.UI.Shared.Preferences;
using DynamoKv.Web.UI.Shared.Shortcuts;

namespace DynamoKv.Tests.UI.Shared.Preferences;

public sealed class ViewSettingsTests
{
    [Fact]
    public void Settings_round_trip_through_their_stored_form()
    {
        var keys = KeyboardMap.Default.WithShortcut(ShortcutAction.Crash, "q").WithShortcut(ShortcutAction.Help, "ä");
        var settings = new ViewSettings { Theme = ThemeChoice.Dark, IsStill = true, HasLetterKeys = false, IsProjector = true, Keys = keys };

        Assert.Equal(settings, ViewSettings.FromJson(settings.ToJson()));
        Assert.NotEqual(settings with { Keys = KeyboardMap.Default }, ViewSettings.FromJson(settings.ToJson()));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("[1, 2]")]
    [InlineData("{\"theme\": \"purple\"}")]
    [InlineData("{\"keys\": null}")]
    [InlineData("{\"keys\": 7}")]
    [InlineData("{\"keys\": {\"Crash\": \"kk\", \"Fly\": \"q\", \"Escape\": \"e\", \"Put\": null, \"Get\": \" \"}}")]
    [InlineData("{\"keys\": {\"Put\": \"g\"}}")]
    public void Invalid_stored_settings_fall_back_to_the_defaults(string? text) =>
        Assert.Equal(new ViewSettings(), ViewSettings.FromJson(text));

    [Fact]
    public void A_theme_stored_by_an_earlier_version_is_still_read() =>
        Assert.Equal(ThemeChoice.Dark, ViewSettings.FromJson("{\"theme\":\"dark\"}").Theme);

    [Theory]
    [InlineData(ThemeChoice.System, false, true, true)]
    [InlineData(ThemeChoice.System, false, false, false)]
    [InlineData(ThemeChoice.Light, false, true, false)]
    [InlineData(ThemeChoice.Dark, false, false, true)]
    [InlineData(ThemeChoice.Dark, true, true, false)]
    public void Projector_mode_forces_the_light_theme(ThemeChoice theme, bool isProjector, bool isSystemDark, bool isDark) =>
        Assert.Equal(isDark, new ViewSettings { Theme = theme, IsProjector = isProjector }.IsDark(isSystemDark));
}
