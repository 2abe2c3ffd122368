// A picture with its sentence, for a slide or a message.
using DynamoKv.Web.Components.Texts;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class CopiedPictureTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>The width and height of the picture on the clipboard, and how many colours its middle has.</summary>
    private const string Read = """
        async () => {
          const [item] = await navigator.clipboard.read();
          const picture = await createImageBitmap(await item.getType('image/png'));
          const pen = new OffscreenCanvas(picture.width, picture.height).getContext('2d');
          pen.drawImage(picture, 0, 0);
          const pixels = new Uint32Array(pen.getImageData(300, 100, 600, 500).data.buffer);
          return [picture.width, picture.height, new Set(pixels).size];
        }
        """;

    /// <summary>Each page, and the button that makes its copy button appear.</summary>
    public static TheoryData<string, string> Pages => new()
    {
        { "/?run=", TextTemplate.Fill(StoryText.DoSave, "milk", "cart:you") },
        { "/lab/", LabText.MoreLabel },
    };

    [Theory]
    [MemberData(nameof(Pages))]
    public async Task It_is_put_on_the_clipboard_with_the_ring_on_it(string path, string before)
    {
        await using var watched = await WatchedPage.OpenAsync(
            fixture, path + fixture.Runs.Create(null).Name, new BrowserNewContextOptions { Permissions = ["clipboard-read", "clipboard-write"] });
        var page = watched.Page;
        await Expect(page.Locator(".node")).ToHaveCountAsync(5);
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = before }).ClickAsync();

        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { NameRegex = new("^Copy (image|the .+ view as an image)") }).First.ClickAsync();

        await Expect(page.GetByText(PlayText.PictureCopied)).ToBeVisibleAsync();
        var copied = await page.EvaluateAsync<int[]>(Read);
        Assert.Equal([1200, 630], copied[..2]);
        Assert.True(copied[2] > 5, $"{copied[2]} colours: no ring is on it.");
        watched.AssertClean();
    }
}
