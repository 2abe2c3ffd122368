// Tests that user settings apply immediately and that the server configuration is shown without secrets.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.UI.Help;
using DynamoKv.Web.UI.Shared.Preferences;
using DynamoKv.Web.UI.Shared.Shortcuts;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Settings;

public sealed class SettingsPageTests : ComponentTestBase
{
    private const string Secret = "correct-horse-battery-staple";

    private static ServerOptions NodeServerOptions => OptionsReader.Read(new ConfigurationBuilder().AddInMemoryCollection(
    [
        KeyValuePair.Create<string, string?>("DynamoKv:Mode", "node"), KeyValuePair.Create<string, string?>("DynamoKv:Node:Id", "n1"),
        KeyValuePair.Create<string, string?>("DynamoKv:Security:ClusterSecret", Secret), KeyValuePair.Create<string, string?>("DynamoKv:Limits:MaxCircuits", "17"),
    ]).Build());

    [Fact]
    public void Settings_apply_immediately_and_can_be_reset()
    {
        var page = Render();

        Choose(page, SettingsText.Theme, SettingsText.ThemeDark);
        Choose(page, SettingsText.SingleKey, SettingsText.Off);
        Choose(page, SettingsText.Projector, SettingsText.On);
        Assert.Equal(new ViewSettings { Theme = ThemeChoice.Dark, HasLetterKeys = false, IsProjector = true }, Settings.Current);

        page.Find("header button").Click();
        Assert.Equal(new ViewSettings(), Settings.Current);
    }

    [Slow]
    [Fact]
    public void A_shortcut_can_be_remapped_and_reset_to_its_default()
    {
        var page = Render();
        FindShortcutField(page, ShortcutText.Crash).Input("KQ");
        Assert.Equal(ShortcutAction.Crash, Settings.Current.Keys.FindAction("q"));
        Assert.Null(Settings.Current.Keys.FindAction("k"));
        Assert.Equal("Q", FindShortcutField(page, ShortcutText.Crash).GetAttribute("value"));
        Assert.Equal(TextTemplate.Format(SettingsText.ShortcutChanged, "Q", ShortcutText.Crash), page.Find(".key-said").TextContent);

        page.Find(".key-choice button:last-child").Click();
        Assert.Equal(new ViewSettings(), Settings.Current);
        Assert.Equal(SettingsText.ShortcutsWereReset, page.Find(".key-said").TextContent);
    }

    [Fact]
    public void A_shortcut_key_that_is_already_assigned_is_rejected()
    {
        var page = Render();
        FindShortcutField(page, ShortcutText.Crash).Input("p");
        Assert.Equal(TextTemplate.Format(SettingsText.ShortcutTaken, "P", ShortcutText.Partition), page.Find(".key-said").TextContent);
        FindShortcutField(page, ShortcutText.Crash).Input("k ");
        Assert.Equal(SettingsText.ShortcutInvalid, page.Find(".key-said").TextContent);
        FindShortcutField(page, ShortcutText.Crash).Input("");
        Assert.Equal(new ViewSettings(), Settings.Current);
        Assert.Equal(DefaultShortcuts.All.Count(line => line.IsRemappable), page.FindAll(".key-field").Count);
    }

    [Fact]
    public void The_server_configuration_is_shown_with_secrets_hidden()
    {
        var page = Render();

        Assert.Contains("DynamoKv", page.Markup, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("17", page.FindAll("dd").Single(row => row.TextContent.Contains("MaxCircuits", StringComparison.Ordinal)).TextContent, StringComparison.Ordinal);
        Assert.Contains("set (hidden)", page.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, page.Markup, StringComparison.Ordinal);
    }

    private BrowserSettings Settings => BunitContext.Services.GetRequiredService<BrowserSettings>();

    private IRenderedComponent<HelpPage> Render()
    {
        BunitContext.Services.AddSingleton(ServerConfigurationSummaryBuilder.Build(NodeServerOptions));
        var page = BunitContext.Render<HelpPage>();
        page.Find("[aria-controls=shortcuts]").Click();
        return page;
    }

    private static IElement FindShortcutField(IRenderedComponent<HelpPage> page, string action) =>
        page.Find($"input[aria-label='{TextTemplate.Format(SettingsText.ShortcutLabel, action)}']");

    private static void Choose(IRenderedComponent<HelpPage> page, string setting, string value) =>
        page.FindAll($"[aria-label='{setting}'] button").Single(button => button.TextContent == value).Click();
}
