using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Web.Components.Texts;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>
/// The form "Send a request", as a student fills it in: every field is set, for the form keeps what was chosen before.
/// </summary>
/// <param name="page">The page of a lesson.</param>
/// <param name="quorum">The R and W of the cluster, for requests that name none.</param>
internal sealed class StudentForm(IPage page, Quorum quorum)
{
    private ILocator Form => PlayPage.Panel(page, RequestText.Title);

    /// <summary>
    /// A field of a panel in which one of several is chosen. What can be chosen belongs to the text of its label.
    /// </summary>
    public static ILocator Choice(ILocator panel, string field) =>
        panel.Locator($"label:has(> span:text-is('{field}')) select");

    /// <summary>Asks, and waits until the answer stands there.</summary>
    public async Task AskAsync(LessonAct.Ask ask)
    {
        Assert.Equal(LessonAct.Student, ask.Client);
        Assert.Equal(new RequestOptions(ask.Options.Read, ask.Options.Write), ask.Options); // the form has fields for no others
        await FillAsync("Key", ask.Key.Text);
        if (ask.Kind == OperationKind.Put)
        {
            await FillAsync("Value", ask.Value);
        }

        await ChooseAsync(RequestText.Via, ask.Via?.Value ?? "");
        await ChooseAsync("R", Number(ask.Options.Read ?? quorum.R));
        await ChooseAsync("W", Number(ask.Options.Write ?? quorum.W));
        if (!ask.HasContext)
        {
            await ForgetAsync();
        }

        await PressAsync(ask.Kind.ToString());
    }

    private static string Number(int count) => count.ToString(CultureInfo.InvariantCulture);

    private Task FillAsync(string field, string text) => Form.GetByLabel(field, new LocatorGetByLabelOptions { Exact = true }).FillAsync(text);

    private Task<IReadOnlyList<string>> ChooseAsync(string field, string value) =>
        Choice(Form, field).SelectOptionAsync(value);

    // Only who has an answer about the key has something to forget.
    private async Task ForgetAsync()
    {
        await PlayPage.ButtonIn(Form, "Forget").ClickAsync();
        await Expect(Form.Locator(".context")).ToContainTextAsync("context: none");
    }

    // Each answer names its operation: what stands there afterwards belongs to this request.
    private async Task PressAsync(string verb)
    {
        var before = await Form.Locator(".answer").GetAttributeAsync("data-operation");
        await PlayPage.ButtonIn(Form, verb).ClickAsync();
        await Expect(Form.Locator($".answer[data-operation]:not([data-operation='{before}']) .answer-line")).ToBeVisibleAsync();
    }
}
