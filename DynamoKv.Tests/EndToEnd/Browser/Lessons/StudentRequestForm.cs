using DynamoKv.Engine.Lessons.Acts;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>Fills in a step's request form. Sets every field, because the form remembers earlier choices.</summary>
/// <param name="quorum">The cluster's R and W, used for requests that do not specify their own.</param>
internal sealed class StudentRequestForm(LessonPageDriver driver, Quorum quorum)
{
    /// <summary>Submits the request and waits until the response is displayed.</summary>
    public async Task SendAsync(LessonAct.Ask request)
    {
        Assert.Equal(LessonAct.Student, request.Client);
        // The form has no fields for other options.
        Assert.Equal(new RequestOptions(request.Options.Read, request.Options.Write), request.Options);
        await driver.Tools.Locator("#request-key").FillAsync(request.Key.Text);
        if (request.Kind == OperationKind.Put)
        {
            await driver.Tools.Locator("#request-value").FillAsync(request.Value);
        }

        await SelectAsync(RequestText.Via, request.Via?.Value, "");
        await SelectAsync(RequestText.Read, FormatNumber(request.Options.Read), FormatNumber(quorum.R)!);
        await SelectAsync(RequestText.Write, FormatNumber(request.Options.Write), FormatNumber(quorum.W)!);
        if (!request.HasContext && await driver.GetButton(RequestText.Forget).IsVisibleAsync())
        {
            await driver.GetButton(RequestText.Forget).ClickAsync();
        }

        await driver.ActAsync(driver.GetButton(request.Kind.ToString()));
        await Expect(driver.Tools.Locator(".answer[data-operation] .answer-line")).ToBeVisibleAsync();
    }

    private static string? FormatNumber(int? count) => count?.ToString(CultureInfo.InvariantCulture);

    // The form omits the options that the task does not need.
    private async Task SelectAsync(string field, string? value, string defaultValue)
    {
        if (value is not null || await driver.GetDropDown(field).IsVisibleAsync())
        {
            await driver.GetDropDown(field).SelectOptionAsync(value ?? defaultValue);
        }
    }
}
