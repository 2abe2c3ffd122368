using DynamoKv.Tests.UI.Course.Lectures;
using DynamoKv.Web.UI.Course.Links;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser.Lectures;

/// <summary>Measures every slide of a lesson, or of the 90-minute lecture, in a window of 1280x720 pixels.</summary>
[Collection(LessonBrowserCollection.Name)]
public sealed class SlideGeometryTests(BrowserFixture fixture) : BrowserTest
{
    private const string FindProblemsScript =
        """
        () => {
          const problems = [];
          const { scrollWidth, scrollHeight } = document.documentElement;
          if (scrollWidth > 1280 || scrollHeight > 720) problems.push(`the page is ${scrollWidth}x${scrollHeight}`);
          const [page, pages] = (document.querySelector('.slide-window').dataset.shown || '1/1').split('/').map(Number);
          if (pages > 2) problems.push(`the text needs ${pages} slides`);
          const frame = document.querySelector('.slide-pages').getBoundingClientRect();
          let shown = 0;
          for (const root of document.querySelectorAll('.slide-head, .slide-text, .lesson-caption, .figure-result')) {
            const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
            while (texts.nextNode()) {
              const [text, element, range] = [texts.currentNode.data.trim(), texts.currentNode.parentElement, new Range()];
              if (text === '' || !element.checkVisibility()) continue;
              const size = parseFloat(getComputedStyle(element).fontSize) * element.currentCSSZoom;
              if (size < 19.95) problems.push(`"${text}" is ${size.toFixed(1)} px`);
              range.selectNode(texts.currentNode);
              const box = (element.closest('.slide-pages') ?? root).getBoundingClientRect();
              for (const line of [...range.getClientRects()].filter(line => line.right > box.left && line.left < box.right)) {
                shown += element.closest('.slide-pages') ? 1 : 0;
                if (line.left < box.left - 2 || line.right > box.right + 2 || line.bottom > box.bottom + 2) problems.push(`"${text}" is cut off`);
              }
            }
          }
          for (const label of document.querySelectorAll('.is-wide .slide-picture svg text')) {
            const size = parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a;
            if (size < 17.95) problems.push(`the label "${label.textContent}" is ${size.toFixed(1)} px`);
          }
          if (shown === 0 || frame.height === 0) problems.push(`slide ${page} of ${pages} is empty`);
          return problems;
        }
        """;

    private const string MeasureTreeContrastScript =
        """
        () => {
          const luminance = color => {
            const [red, green, blue] = color.match(/[\d.]+/g).map(part => ((part / 255 + 0.055) / 1.055) ** 2.4);
            return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
          };
          const ground = luminance(getComputedStyle(document.querySelector('.merkle .hollow')).fill);
          return [...document.querySelectorAll('.merkle .stroke')]
            .map(edges => luminance(getComputedStyle(edges).stroke) / ground).map(ratio => Math.max(ratio, 1 / ratio));
        }
        """;

    public static TheoryData<string> LessonNames => [BundledLecture.Id, .. BrowserBreadth.SelectLessons()];

    [Theory]
    [InlineData(ColorScheme.Light)]
    [InlineData(ColorScheme.Dark)]
    public async Task Every_edge_of_the_Merkle_tree_has_a_contrast_of_at_least_three(ColorScheme scheme)
    {
        var address = "/" + new LectureUrl($"{BundledLecture.Id}:descent").Format();
        var options = new BrowserNewContextOptions { ColorScheme = scheme };
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, address, options);
        await new LectureDriver(watched.Page).WaitForSlideAsync();

        Assert.InRange((await watched.Page.EvaluateAsync<double[]>(MeasureTreeContrastScript)).Min(), 3, 21);
    }

    [Theory]
    [MemberData(nameof(LessonNames))]
    public async Task Every_step_fits_on_at_most_two_slides_with_text_of_at_least_20_pixels(string name)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/" + new LectureUrl(name).Format());
        var (page, lecture) = (watched.Page, new LectureDriver(watched.Page));
        var steps = LectureReaderTests.Read(name).Steps;
        var problems = new List<string>();
        await lecture.WaitForSlideAsync();
        while (true)
        {
            await lecture.SkipAnimationAsync();
            var (step, phase) = await lecture.ReadPositionAsync();
            var slide = $"{steps[step].Step.Id} ({phase})";
            problems.AddRange(await PictureGeometry.FindProblemsAsync(page, slide));
            problems.AddRange((await page.EvaluateAsync<string[]>(FindProblemsScript)).Select(problem => $"{slide}: {problem}"));
            if (await lecture.IsAtEndAsync())
            {
                Assert.Equal(steps.Length - 1, step);
                break;
            }

            await lecture.PressAsync("PageDown");
        }

        ProblemAssert.None(problems);
        watched.AssertNoErrors();
    }
}
