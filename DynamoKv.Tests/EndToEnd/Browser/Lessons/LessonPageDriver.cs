using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Views.Ring;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>Finds the parts of a lesson page, and skips its animations so that tests do not wait for them.</summary>
internal sealed class LessonPageDriver(IPage page)
{
    private const string BandLengthsScript =
        """
        rings => rings.map(ring => [...ring.querySelectorAll('.band')]
          .filter(band => getComputedStyle(band).stroke !== 'none')
          .reduce((length, band) => length + band.getTotalLength(), 0))
        """;

    public IPage Page => page;

    public ILocator Pane => page.Locator(".lesson-pane");

    public ILocator Tools => page.Locator(".lesson-tools");

    public ILocator Title => page.Locator("#lesson-step-title");

    public ILocator Feedback => Pane.Locator(".told");

    public ILocator GetButton(string name) => HomePageDriver.GetButton(Pane, name);

    public ILocator GetOption(int index) => page.Locator($"#bet-option-{index}");

    /// <summary>Finds a drop-down list by its caption. The whole label would also contain the options.</summary>
    public ILocator GetDropDown(string field) => Tools.Locator($"label:has(> span:text-is('{field}')) select");

    public async Task WaitForStepAsync(LessonStep step)
    {
        await Expect(page.Locator($".lesson[data-step='{step.Id}']"))
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await page.WaitUntilReadyAsync();
        await SkipAsync();
    }

    /// <summary>Skips to the end of what is playing. The focus must not be in a form field.</summary>
    public async Task SkipAsync()
    {
        await page.Keyboard.PressAsync("End");
        await Expect(page.Locator(".lesson"))
            .ToHaveAttributeAsync("data-settled", "true", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
    }

    /// <summary>If the picture has marks that belong on a ring, checks that its arcs add up to a full circle.</summary>
    public async Task AssertRingIsWholeAsync(LessonStep step)
    {
        var lengths = await page.Locator(".ring:has(.band-marks)").EvaluateAllAsync<double[]>(BandLengthsScript);
        var turns = lengths.Select(length => length / (Math.Tau * RingGeometry.BandRadius));
        ProblemAssert.None(turns.Where(turn => Math.Abs(turn - 1) > 0.01)
            .Select(turn => TextTemplate.Format("{0}: The picture draws {1:P0} of the ring.", step.Id, turn)));
    }

    /// <summary>Clicks a button that changes the run, and waits until the change has played out.</summary>
    public async Task ActAsync(ILocator button)
    {
        var before = await page.Locator(".lesson").GetAttributeAsync("data-position");
        await button.ClickAsync();
        await Expect(page.Locator(".lesson")).Not.ToHaveAttributeAsync("data-position", before!);
        await SkipAsync();
    }

    /// <summary>Opens the menu and returns one of its items.</summary>
    public async Task<ILocator> OpenMenuAsync(string item)
    {
        await GetButton(LessonText.MoreLabel).ClickAsync();
        return page.Locator("#lesson-menu").GetByText(item, new LocatorGetByTextOptions { Exact = true });
    }
}
