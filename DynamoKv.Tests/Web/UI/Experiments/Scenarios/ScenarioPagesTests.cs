// Tests searching, editing, saving and running scenarios in the library and the editor.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Scenarios;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments.Scenarios;

public sealed class ScenarioPagesTests : ComponentTestBase
{
    private const string StaleReadTitle = "Stale read under partition";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-pages-");

    private ScenarioLibrary Library => new(BuiltInScenarios.Default, new SavedScenarioStore(_folder.FullName));

    private string CurrentPath => new Uri(BunitContext.Services.GetRequiredService<NavigationManager>().Uri).AbsolutePath;

    [Slow]
    [Fact]
    public void The_library_can_be_searched_across_all_themes_or_within_one()
    {
        Library.Saved.Save(NewScenarioTemplate.Text, overwrite: false);
        var page = BunitContext.Render<ScenariosPage>();

        page.Find("input[type=search]").Input("stale partition");
        Assert.Equal([StaleReadTitle], GetScenarioNames(page).Intersect([StaleReadTitle, "An isolated node"]));

        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("scenarios?theme=disks");
        page.WaitForAssertion(() => Assert.Empty(GetScenarioNames(page)));
        page.Interact(it => it.Find("input[type=search]").Input("full"));
        Assert.Equal(["A full disk"], GetScenarioNames(page));
    }

    [Slow]
    [Fact]
    public void A_theme_page_lists_all_scenarios_in_the_theme()
    {
        Library.Saved.Save(NewScenarioTemplate.Text, overwrite: false);
        var page = BunitContext.Render<ScenariosPage>();

        Assert.Equal([LibraryText.Saved, LibraryText.Quorums, LibraryText.NodeFailures], page.FindAll("section h2").Take(3).Select(head => head.TextContent));
        Assert.Contains(
            Library.BuiltIn.Find("stale-read-under-partition")!.Title,
            page.FindAll("[aria-labelledby=theme-quorums] h3").Select(title => title.TextContent));
        Assert.All(page.FindAll("section.group"), group => Assert.InRange(group.QuerySelectorAll("article").Length, 1, 3));
        var (quorums, all) = (Library.BuiltIn.All.Count(entry => entry.Theme == "quorums"), page.Find("#theme-quorums").ParentElement!.QuerySelector(".rest a")!);
        Assert.Contains($"{quorums}", all.TextContent, StringComparison.Ordinal);

        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(all.GetAttribute("href")!);
        page.WaitForAssertion(() => Assert.Equal(quorums, GetScenarioNames(page).Count()));
        Assert.StartsWith(LibraryText.Quorums, page.Find(".theme[aria-current]").TextContent.Trim(), StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void A_scenario_card_describes_its_assertions_and_non_default_settings()
    {
        var page = BunitContext.Render<ScenariosPage>();
        page.Find("input[type=search]").Input("under");

        var card = page.FindAll("article").Single(card => card.QuerySelector("h3")!.TextContent == StaleReadTitle);

        Assert.Contains(TextTemplate.Format(AssertionText.ExpectFail, AssertionText.StaleNone), card.TextContent, StringComparison.Ordinal);
        Assert.Contains("N=3 R=1 W=2", card.TextContent, StringComparison.Ordinal);
        var usual = page.FindAll("article").Single(card => card.QuerySelector("h3")!.TextContent == "A node leaves under load").QuerySelectorAll(".tag");
        Assert.DoesNotContain(usual, tag => tag.TextContent.Contains("nodes", StringComparison.Ordinal) || tag.TextContent.Contains("N=", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("demo", "cart:alice")]
    [InlineData("n-r-w", "latency")]
    public void An_embedded_scenario_without_a_file_opens_as_a_copy(string title, string expectedText)
    {
        var page = OpenEditor(title);

        Assert.Contains($"name: {title}", GetEditorText(page), StringComparison.Ordinal);
        Assert.Contains(expectedText, GetEditorText(page), StringComparison.Ordinal);
        Assert.Contains(EditorText.CopyLead, page.Find(".page-lead").TextContent, StringComparison.Ordinal);
        FindButton(page, "Save").Click();
        Assert.Equal($"/scenarios/my.{title}/edit", CurrentPath);
    }

    [Fact]
    public void A_saved_scenario_can_be_run_in_the_Lab_and_deleted()
    {
        Library.Saved.Save(NewScenarioTemplate.Text, overwrite: false);
        var page = BunitContext.Render<ScenariosPage>();

        page.Find("[aria-label='Run my-scenario']").Click();
        var run = Harness.Runs.All.Single(run => run.Name != "main");
        Assert.Equal(($"/lab/{run.Name}", "my-scenario"), (CurrentPath, run.Title));

        page.Find("[aria-label='Delete my-scenario']").Click();
        page.FindAll(".sure button").Single(button => button.TextContent.Trim() == ControlText.DeleteYes).Click();
        Assert.DoesNotContain("my-scenario", GetScenarioNames(page));
    }

    [Fact]
    public async Task An_invalid_scenario_cannot_be_run_or_saved()
    {
        var page = OpenEditor("new");
        await TypeAsync(page, NewScenarioTemplate.Text.Replace("faults:", "fautls:", StringComparison.Ordinal));

        Assert.Contains("Line 14", page.Find(".problems").TextContent, StringComparison.Ordinal);
        Assert.Contains("faults", page.Find(".problems").TextContent, StringComparison.Ordinal);
        Assert.True(FindButton(page, EditorText.Run).IsDisabled());
        Assert.True(FindButton(page, "Save").IsDisabled());
        Assert.Contains("Line 14", page.Find("#why-not").TextContent, StringComparison.Ordinal);
        Assert.True(FindButton(page, EditorText.OpenExperiment).IsDisabled());

        await TypeAsync(page, NewScenarioTemplate.Text);
        Assert.False(FindButton(page, EditorText.Run).IsDisabled());
    }

    [Fact]
    public async Task An_oversized_scenario_cannot_be_saved_or_run_until_it_is_shortened()
    {
        var page = OpenEditor("new");
        await page.InvokeAsync(() => page.FindComponent<TextEditor>().Instance.OnTooLongAsync(40_123, 812));

        Assert.Contains(TextTemplate.Format(EditorText.TextTooLong, 40_123, 32_000), page.Find(".problems").TextContent, StringComparison.Ordinal);
        Assert.Contains("Line 812", page.Find(".problems").TextContent, StringComparison.Ordinal);
        Assert.NotNull(page.Find(".unsaved"));
        Assert.True(FindButton(page, "Save").IsDisabled());
        Assert.True(FindButton(page, EditorText.Run).IsDisabled());
        Assert.Empty(Library.Saved.GetAll());

        await TypeAsync(page, NewScenarioTemplate.Text);
        FindButton(page, "Save").Click();
        Assert.Equal(NewScenarioTemplate.Text, Library.Saved.Find("my-scenario")!.Text);
    }

    [Fact]
    public async Task Overwriting_a_scenario_is_rejected_while_the_text_is_too_long()
    {
        Library.Saved.Save(NewScenarioTemplate.Text.Replace("seed: 42", "seed: 1", StringComparison.Ordinal), overwrite: false);
        var page = OpenEditor("new");
        FindButton(page, "Save").Click();
        await page.InvokeAsync(() => page.FindComponent<TextEditor>().Instance.OnTooLongAsync(40_123, 812));

        FindButton(page, EditorText.Replace).Click();

        Assert.Contains("40,123", page.Find("[role=alert].state-note").TextContent, StringComparison.Ordinal);
        Assert.Equal(1ul, Library.Saved.Find("my-scenario")!.ParseResult.File!.Seed);
    }

    [Theory]
    [InlineData(40_000, "not imported.* 40,000 characters.* 32,000")]
    [InlineData(200_000, "not imported.* 200,000 bytes.* 128,000")]
    public void An_oversized_file_is_rejected_instead_of_truncated(int length, string pattern)
    {
        var page = OpenEditor("new");
        var before = GetEditorText(page);

        page.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromText(new string('#', length), "long.yaml"));

        page.WaitForAssertion(() => Assert.Matches(pattern, page.Markup));
        Assert.Equal(before, GetEditorText(page));
    }

    [Fact]
    public void A_scenario_can_be_opened_as_an_experiment()
    {
        FindButton(OpenEditor("new"), EditorText.OpenExperiment).Click();

        Assert.EndsWith(ExperimentLink.Create(NewScenarioTemplate.Text)!, BunitContext.Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_built_in_scenario_can_be_saved_under_a_new_name_and_run()
    {
        var page = OpenEditor("stale-read-under-partition");
        await TypeAsync(page, GetEditorText(page).Replace("name: stale-read-under-partition", "name: my-copy", StringComparison.Ordinal));

        FindButton(page, "Save").Click();
        Assert.Equal("/scenarios/my.my-copy/edit", CurrentPath);
        Assert.Equal("my-copy", Library.Saved.Find("my-copy")!.ParseResult.File!.Name);

        FindButton(page, EditorText.Run).Click();
        Assert.StartsWith("/lab/run-", CurrentPath, StringComparison.Ordinal);
    }

    [Fact]
    public void An_existing_scenario_is_replaced_only_after_confirmation()
    {
        Library.Saved.Save(NewScenarioTemplate.Text.Replace("seed: 42", "seed: 1", StringComparison.Ordinal), overwrite: false);
        var page = OpenEditor("new");

        FindButton(page, "Save").Click();
        Assert.Contains("already", page.Find("[role=alert].state-note").TextContent, StringComparison.Ordinal);
        Assert.Equal(1ul, Library.Saved.Find("my-scenario")!.ParseResult.File!.Seed);
        FindButton(page, EditorText.Replace).Click();
        Assert.Equal(42ul, Library.Saved.Find("my-scenario")!.ParseResult.File!.Seed);
    }

    [Fact]
    public void Importing_a_file_loads_its_text_into_the_editor()
    {
        var page = OpenEditor("new");

        page.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromText("dynamokv: 1\nname: from-a-file\n", "../../odd name.yaml"));

        page.WaitForAssertion(() => Assert.Contains("name: from-a-file", GetEditorText(page), StringComparison.Ordinal));
        Assert.Contains("name: from-a-file", GetEditorText(page), StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_is_not_utf8_is_rejected_with_an_explanation()
    {
        var page = OpenEditor("new");
        var before = GetEditorText(page);

        page.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromBinary(Encoding.Latin1.GetBytes("dynamokv: 1\nname: x\nsummary: k\u00E4se\n"), "ansi.yaml"));

        page.WaitForAssertion(() => Assert.Matches("ansi.yaml: Line 3 .*byte 0xE4.*Save .* as UTF-8", page.Markup));
        Assert.Equal(before, GetEditorText(page));
    }

    [Theory]
    [InlineData("my.gone")]
    [InlineData("..%2F..%2Fetc")]
    [InlineData("no-such-scenario")]
    public void An_unknown_scenario_shows_a_notice(string id) => Assert.NotNull(OpenEditor(id).Find("section.notice"));

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        BunitContext.Services.AddSingleton(Library);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Delete(recursive: true);
        GC.SuppressFinalize(this);
    }

    private IRenderedComponent<ScenarioEditorPage> OpenEditor(string id) => BunitContext.Render<ScenarioEditorPage>(page => page.Add(one => one.Id, id));

    private static Task TypeAsync(IRenderedComponent<ScenarioEditorPage> page, string text) =>
        page.InvokeAsync(() => page.FindComponent<TextEditor>().Instance.OnTextAsync(text));

    private static string GetEditorText(IRenderedComponent<ScenarioEditorPage> page) => page.FindComponent<TextEditor>().Instance.Text;

    private static IEnumerable<string> GetScenarioNames(IRenderedComponent<ScenariosPage> page) => page.FindAll("article h3").Select(title => title.TextContent);

    private static IElement FindButton<T>(IRenderedComponent<T> page, string text)
        where T : IComponent => page.FindAll("button").First(button => button.TextContent.Trim().StartsWith(text, StringComparison.Ordinal));
}
