// Tests that every editor keeps unsaved text when the page loses its server session.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Deployment;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.UI.Experiments.Editing;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class EditorDraftBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string Unfinished = "name: [unfinished";

    [Theory]
    [InlineData("/scenarios/new/edit")]
    [InlineData("/lessons/edit")]
    [InlineData("/experiments/figure-three")]
    public async Task Text_that_never_reached_the_server_survives_a_reload_until_it_is_discarded(string path)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, path);
        var page = watched.Page;
        var editor = await OpenEditorAsync(page);
        var original = await editor.InputValueAsync();
        await page.EvaluateAsync("() => { WebSocket.prototype.send = () => {}; }");

        await editor.FillAsync(Unfinished);
        await page.ReloadAndWaitAsync();

        await Expect(editor).ToHaveValueAsync(Unfinished);
        string[] buttons = path == "/lessons/edit"
            ? [LessonText.EditReset, LessonEditorText.DiscardDraft]
            : [EditorText.Discard];
        foreach (var button in buttons)
        {
            await HomePageDriver.GetButton(page.Locator("main"), button).ClickAsync();
        }

        await Expect(editor).ToHaveValueAsync(original);
        await page.WaitUntilReadyAsync(); // The page removes the draft after it has shown the original text.
        await page.ReloadAndWaitAsync();
        await Expect(await OpenEditorAsync(page)).ToHaveValueAsync(original);
    }

    [Fact]
    public async Task An_undo_without_a_connection_reaches_the_server_after_it_reconnects()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/scenarios/new/edit");
        var page = watched.Page;
        var editor = await OpenEditorAsync(page);
        var (original, errorMarks) = (await editor.InputValueAsync(), page.GetByText(new Regex(@"^! \d")));
        await editor.FillAsync(Unfinished);
        await Expect(errorMarks.First).ToBeVisibleAsync();

        await page.EvaluateAsync("() => { [window.send, WebSocket.prototype.send] = [WebSocket.prototype.send, () => {}]; }");
        await editor.FillAsync(original);
        await editor.BlurAsync();
        await page.EvaluateAsync("""
            () => {
                WebSocket.prototype.send = window.send;
                const detail = { state: 'hide' };
                document.dispatchEvent(new CustomEvent('components-reconnect-state-changed', { detail }));
            }
            """);

        await Expect(errorMarks).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task An_experiment_that_is_too_long_for_a_link_survives_a_reload()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/experiments/figure-three");
        var page = watched.Page;
        var editor = await OpenEditorAsync(page);
        var random = new DeterministicRandom(1);
        var notes = Enumerable.Range(0, 1_500).Select(_ => random.NextInt32(int.MaxValue));
        var text = await editor.InputValueAsync() + $"# {string.Concat(notes)}\n";

        await editor.FillAsync(text);
        await Expect(page).ToHaveURLAsync(new Regex("/experiments/file$"));
        await page.WaitForFunctionAsync("() => Object.keys(sessionStorage).some(key => key.includes('unlinked'))");
        await page.ReloadAndWaitAsync();

        await Expect(await OpenEditorAsync(page)).ToHaveValueAsync(text);
    }

    [Fact]
    public async Task Signing_out_asks_before_it_erases_an_unsaved_lesson()
    {
        await using var server = await RealServer.StartAsync(NginxTests.TokenSettings);
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(fixture.Browser, server.Address, "/lessons/edit");
        var (page, questions) = (watched.Page, new List<string>());
        page.Dialog += async (_, dialog) =>
        {
            questions.Add(dialog.Message);
            await (questions.Count == 1 ? dialog.DismissAsync() : dialog.AcceptAsync());
        };
        var editor = await SignInAsync();
        var original = await editor.InputValueAsync();
        await editor.FillAsync(Unfinished);
        await page.WaitForFunctionAsync("text => Object.values(localStorage).includes(text)", Unfinished);

        await page.GetByLabel(ShellText.SignOut).ClickAsync();
        await page.ReloadAndWaitAsync();
        await Expect(editor).ToHaveValueAsync(Unfinished);

        await page.GetByLabel(ShellText.SignOut).ClickAsync();
        await Expect(page.GetByLabel("Access token")).ToBeVisibleAsync();
        await page.GotoAsync($"{server.Address}/lessons/edit");
        await Expect(await SignInAsync()).ToHaveValueAsync(original);

        await page.GetByLabel(ShellText.SignOut).ClickAsync();
        await Expect(page.GetByLabel("Access token")).ToBeVisibleAsync();
        Assert.Equal([ShellText.SignOutErasesLessons, ShellText.SignOutErasesLessons], questions);

        async Task<ILocator> SignInAsync()
        {
            await page.GetByLabel("Access token").FillAsync(NginxTests.Token);
            await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
            return await OpenEditorAsync(page);
        }
    }

    private static async Task<ILocator> OpenEditorAsync(IPage page)
    {
        if (page.Url.Contains("/experiments/", StringComparison.Ordinal))
        {
            await HomePageDriver.GetButton(page.Locator("body"), ExperimentPageText.EditAsYaml).ClickAsync();
        }

        var editor = page.Locator($"#{TextEditor.FieldId}");
        await Expect(editor).ToBeEditableAsync();
        await page.WaitUntilReadyAsync();
        return editor;
    }
}
