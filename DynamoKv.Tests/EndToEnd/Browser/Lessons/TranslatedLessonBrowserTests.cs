// Tests lessons with an imitation of Chrome's translator, which replaces text nodes with font elements.
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

[Collection(BrowserCollection.Name)]
public sealed class TranslatedLessonBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string Translate = """
        () => {
          for (const parent of document.querySelectorAll('main :not(font, style, svg *)')) {
            for (const text of [...parent.childNodes].filter(node => node instanceof Text && node.data.trim())) {
              if (!parent.translate) continue;
              text.before(Object.assign(document.createElement('font'), { textContent: text.data }));
              text.remove();
            }
          }
        }
        """;

    [Fact]
    public async Task The_step_counter_changes_and_stays_translatable()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/lessons/two-calls");
        var page = watched.Page;
        var counter = page.Locator(".lesson-where");
        await Expect(counter).ToContainTextAsync("Step 1 of");

        foreach (var (button, from, to) in new[] { (LessonText.Next, 1, 2), (LessonText.Back, 2, 1) })
        {
            await page.EvaluateAsync(Translate);
            await Expect(counter.Locator("font")).ToContainTextAsync($"Step {from} of");
            await HomePageDriver.GetButton(page.Locator(".lesson-way"), button).ClickAsync();
            await Expect(counter).ToContainTextAsync($"Step {to} of");
            await Expect(counter).Not.ToContainTextAsync($"Step {from} of");
        }

        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData("original.textContent = 'new'", "one two new")]
    [InlineData("original.parentNode.removeChild(original)", "one two")]
    [InlineData("original.parentNode.insertBefore(new Text('and '), original)", "one two and three")]
    [InlineData("sample.querySelector(':scope > font:last-of-type').replaceWith(original)", "one two three")]
    public async Task An_edit_of_a_replaced_text_node_reaches_the_page(string edit, string expected)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/lessons");
        var page = watched.Page;
        await page.Locator("main").EvaluateAsync("""
            main => {
              main.insertAdjacentHTML('beforeend', '<p id="sample">one <b>two </b>three</p>');
              window.original = sample.lastChild;
            }
            """);
        await page.EvaluateAsync(Translate);

        await page.EvaluateAsync($"() => {{ {edit}; }}");

        await Expect(page.Locator("#sample")).ToHaveTextAsync(expected);
    }
}
