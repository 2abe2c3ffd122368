// Tests copying a captioned diagram to the clipboard.
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class CopyImageBrowserTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>
    /// A script that returns the clipboard image's size and the number of distinct colors in its center.
    /// </summary>
    private const string ReadClipboardImageScript = """
        async () => {
          const [item] = await navigator.clipboard.read();
          const picture = await createImageBitmap(await item.getType('image/png'));
          const pen = new OffscreenCanvas(picture.width, picture.height).getContext('2d');
          pen.drawImage(picture, 0, 0);
          const pixels = new Uint32Array(pen.getImageData(300, 100, 600, 500).data.buffer);
          return [picture.width, picture.height, new Set(pixels).size];
        }
        """;

    [Fact]
    public async Task The_copy_image_button_puts_the_ring_diagram_on_the_clipboard()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/lab/" + fixture.Runs.Create(null).Name, new BrowserNewContextOptions { Permissions = ["clipboard-read", "clipboard-write"] });
        var page = watched.Page;
        await Expect(page.Locator(".node")).ToHaveCountAsync(5);
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = LabControlText.ShareLabel }).ClickAsync();

        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { NameRegex = new("^Copy the .+ view as an image") }).First.ClickAsync();

        await Expect(page.GetByText(RunPageText.ImageCopied)).ToBeVisibleAsync();
        var copied = await page.EvaluateAsync<int[]>(ReadClipboardImageScript);
        Assert.Equal([1600, 840], copied[..2]);
        Assert.True(copied[2] > 5, $"{copied[2]} colors: the image does not show the ring.");
        watched.AssertNoErrors();
    }
}
