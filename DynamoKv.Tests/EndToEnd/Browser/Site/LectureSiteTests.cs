using System.Text.RegularExpressions;
using DynamoKv.Tests.Browser.Lectures;
using DynamoKv.Web.UI.Course.Links;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>Tests a shared lecture on the static site, which has no classes.</summary>
[Collection(StaticSiteCollection.Name)]
public sealed class LectureSiteTests(StaticSiteFixture fixture) : BrowserTest
{
    [Fact]
    public async Task A_lecture_opens_from_its_link_and_continues_after_a_visit_to_the_Lab_and_a_reload()
    {
        var address = "/" + new LectureUrl("n-r-w:still-misses,the-ring:ring").Format();
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture.Browser, fixture.Address, address);
        var (page, lecture) = (watched.Page, new LectureDriver(watched.Page));
        await lecture.WaitForSlideAsync();
        await lecture.PressAsync("PageDown");

        await page.GetByText(LessonText.ToLab).ClickAsync();
        await Expect(page.Locator(".lab svg.ring")).ToBeVisibleAsync();
        await page.GetByText(LectureText.Return).ClickAsync();
        await lecture.WaitForSlideAsync();
        await Expect(page).ToHaveURLAsync(new Regex("/play#[?]of="));
        await page.ReloadAndWaitAsync();
        await lecture.WaitForSlideAsync();
        Assert.Equal((0, "Asked"), await lecture.ReadPositionAsync());

        while (!await lecture.IsAtEndAsync())
        {
            await lecture.PressAsync("PageDown");
        }

        await Expect(lecture.Title).ToHaveTextAsync("Hash onto a ring");
        await Expect(page.Locator(".slide-picture svg.ring")).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }
}
