using DynamoKv.Web.UI.Experiments.Editing;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests indentation, undo and importing in the text editor.</summary>
[Collection(BrowserCollection.Name)]
public sealed class EditorInputBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string EditorPath = "/scenarios/new/edit";

    // Square brackets mark the selection.
    private const string SetMarkedText = """
        (editor, text) => {
            editor.value = text.replace(/[[\]]/g, '');
            editor.setSelectionRange(text.indexOf('['), text.indexOf(']') - 1);
        }
        """;

    private const string GetMarkedText = """
        ({ value, selectionStart: start, selectionEnd: end }) =>
            `${value.slice(0, start)}[${value.slice(start, end)}]${value.slice(end)}`
        """;

    private static readonly (string Before, string Key, string After)[] Edits =
    [
        ("a:[]b", "Tab", "a:  []b"),
        ("o[n]e", "Tab", "  o[n]e"),
        ("o[ne\n\ntw]o\nthree", "Tab", "  o[ne\n\n  tw]o\nthree"),
        ("[one\ntwo\n]three", "Tab", "[  one\n  two\n]three"),
        ("[\n<b>&amp;</b>\n\tx \u00A0 y\n\n]", "Tab", "[\n  <b>&amp;</b>\n  \tx \u00A0 y\n\n]"),
        ("    o[]ne", "Shift+Tab", "  o[]ne"),
        ("one\n  []\ntwo", "Shift+Tab", "one\n[]\ntwo"),
        (" [ one\n two\nthree\n\tfour]", "Shift+Tab", "[one\ntwo\nthree\nfour]"),
    ];

    [Fact]
    public async Task Tab_and_Shift_Tab_change_the_indentation_in_one_undoable_step()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, EditorPath);
        var editor = await GetEditorAsync(watched.Page);
        await editor.FocusAsync();
        foreach (var (before, key, after) in Edits)
        {
            await editor.EvaluateAsync(SetMarkedText, before);
            var original = await editor.InputValueAsync();

            await watched.Page.Keyboard.PressAsync(key);
            await PageAssert.EventuallyAsync(async () =>
                Assert.Equal(after, await editor.EvaluateAsync<string>(GetMarkedText)));

            await watched.Page.Keyboard.PressAsync("ControlOrMeta+z");
            await Expect(editor).ToHaveValueAsync(original);
        }
    }

    [Theory]
    [InlineData("Tab")]
    [InlineData("Shift+Tab")]
    public async Task Escape_lets_the_focus_leave_in_either_direction(string key)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, EditorPath);
        var editor = await GetEditorAsync(watched.Page);

        await editor.PressAsync("Escape");
        await editor.PressAsync(key);

        await Expect(editor).Not.ToBeFocusedAsync();
    }

    [Fact]
    public async Task A_corrected_file_can_be_imported_again()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, EditorPath);
        var editor = await GetEditorAsync(watched.Page);
        var input = watched.Page.Locator("main input[type=file]");
        foreach (var text in new[] { "name: [unfinished", "", "dynamokv: 1\nname: corrected\n" })
        {
            await input.SetInputFilesAsync(
                new FilePayload { Name = "mine.yaml", MimeType = "text/yaml", Buffer = Encoding.UTF8.GetBytes(text) });

            await Expect(editor).ToHaveValueAsync(text);
            await Expect(input).ToHaveValueAsync(""); // A browser ignores the file that the field already holds.
        }
    }

    private static async Task<ILocator> GetEditorAsync(IPage page)
    {
        var editor = page.Locator($"#{TextEditor.FieldId}");
        await Expect(editor).ToBeEditableAsync();
        return editor;
    }
}
