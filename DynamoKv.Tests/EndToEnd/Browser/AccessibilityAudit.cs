using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>
/// Runs the axe accessibility checker inside the page and returns only the findings. The pages have no frames, so axe's
/// slower per-frame mode is not needed.
/// </summary>
internal static class AccessibilityAudit
{
    private static readonly string AxeScript = new BundledAxeScriptProvider().GetScript();

    // Select rules by tag to exclude axe's experimental rules. The disabled rule gives false positives for icons and
    // letters in diagrams. A recheck in another theme or width runs only the visual rules, because text and roles do
    // not change.
    private const string FindViolationsScript =
        """
        async (part, isSeenAgain) => {
          const { violations } = await axe.run(part ?? document, {
            resultTypes: ['violations'],
            runOnly: isSeenAgain
              ? { type: 'rule', values: ['color-contrast', 'link-in-text-block', 'target-size', 'scrollable-region-focusable'] }
              : { type: 'tag', values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] },
            rules: { 'label-content-name-mismatch': { enabled: false } },
          });
          return violations.filter(found => found.impact === 'serious' || found.impact === 'critical')
            .flatMap(found => found.nodes.map(node => `${found.impact} ${found.id}: ${found.help}: ${node.html}`));
        }
        """;

    /// <summary>Fails the test if axe reports a serious or critical violation.</summary>
    /// <param name="isRecheck">True if the page was already checked in another theme or width.</param>
    public static async Task AssertNoSeriousViolationsAsync(IPage page, bool isRecheck = false)
    {
        var findings = await FindSeriousViolationsAsync(page, isRecheck);
        Assert.True(findings.Length == 0, string.Join('\n', findings));
    }

    /// <summary>Returns one line for each serious or critical violation on the page.</summary>
    public static async Task<string[]> FindSeriousViolationsAsync(IPage page, bool isRecheck = false)
    {
        await PreparePageAsync(page);
        return await page.EvaluateAsync<string[]>($"isSeenAgain => ({FindViolationsScript})(null, isSeenAgain)", isRecheck);
    }

    /// <summary>Returns one line for each serious or critical violation in part of a page.</summary>
    public static async Task<string[]> FindSeriousViolationsAsync(ILocator part, bool isRecheck = false)
    {
        await PreparePageAsync(part.Page);
        return await part.EvaluateAsync<string[]>(FindViolationsScript, isRecheck);
    }

    /// <summary>
    /// Loads axe and waits for CSS transitions to finish, because intermediate colors would fail the contrast check.
    /// </summary>
    private static async Task PreparePageAsync(IPage page)
    {
        await PictureGeometry.WaitUntilSettledAsync(page);
        if (!await page.EvaluateAsync<bool>("() => 'axe' in window"))
        {
            await page.EvaluateAsync(AxeScript);
        }

        await page.EvaluateAsync<bool>(
            "() => Promise.allSettled(document.getAnimations().filter(one => one instanceof CSSTransition).map(one => one.finished)).then(() => true)");
    }
}
