using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>Measures the rendered text of every picture on a page.</summary>
internal static class PictureGeometry
{
    // A chart ignores input until its script has started. This expression is embedded in other scripts.
    private const string IsSettledScript =
        """
        () => document.fonts.status === 'loaded' && [...document.querySelectorAll('.picture-surface')].every(surface => {
          const [width, height] = (surface.dataset.size ?? '').split('x').map(Number);
          const fitsWidth = width <= surface.clientWidth + 1 && width >= surface.offsetWidth - 16; // a scrollbar may have come and gone
          return !surface.checkVisibility() || fitsWidth && Math.abs(height - surface.clientHeight) <= 1;
        }) && [...document.querySelectorAll('.board[data-fills]')].every(board => {
          const [width, height] = (board.dataset.size ?? '').split('x').map(Number);
          const picture = board.querySelector('.board-picture');
          return !picture.checkVisibility() || Math.abs(width - picture.clientWidth) <= 1 && Math.abs(height - picture.clientHeight) <= 1;
        }) && !document.querySelector('.chart-stack:not([data-ready])')
        """;

    private const string FindProblemsScript =
        """
        others => {
          const problems = [];
          const intersects = (a, b) =>
            Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.5;
          const contains = (a, b) => b.left >= a.left - 1 && b.right <= a.right + 1 && b.top >= a.top - 1 && b.bottom <= a.bottom + 1;
          for (const svg of [...document.querySelectorAll(`svg.picture${others}`)].filter(one => one.checkVisibility())) {
            const pane = svg.closest('.pane, .stage-box, .follow-pane') ?? svg.closest('.chart-stack, .dashboard > .panel');
            const overlays = [...pane.querySelectorAll('button, p:not(.visually-hidden, .ring-says)')].filter(one => one.checkVisibility());
            // Flow's All is a window on a longer diagram. What lies outside the window is not drawn.
            const isDrawn = element => !element.closest('.flow-plot') || element.getClientRects().length > 0
              && intersects(element.getBoundingClientRect(), svg.querySelector('.flow-ground').getBoundingClientRect());
            const texts = [...svg.querySelectorAll('text')].filter(isDrawn).map(element => {
              const { left, right, top, bottom } = element.getBoundingClientRect();
              const size = parseFloat(getComputedStyle(element).fontSize) * element.getScreenCTM().a;
              return { element, size, left, right, top: (top + bottom - size) / 2, bottom: (top + bottom + size) / 2 };
            });
            const shapes = [...svg.querySelectorAll('rect:not(.focus-frame, .flow-ground, .flow-marker-hit)')];
            const isScrolled = svg.closest('.is-tall, :is(.plots-view, .flow):not(.view-on-stage)') !== null;
            texts.forEach((text, index) => {
              const report = problem => problems.push(`"${text.element.textContent}" ${problem}`);
              const later = shapes.filter(shape => shape.ownerSVGElement === text.element.ownerSVGElement
                && text.element.compareDocumentPosition(shape) & Node.DOCUMENT_POSITION_FOLLOWING);
              const card = text.element.closest('.fault-tab, .node, .node-details, .version, .client-card, .quorum-meter')?.querySelector(':scope > rect');
              const frames = [svg, card, isScrolled ? null : pane, text.element.closest('.slip, .badge, .clock-entry')?.querySelector('rect')];
              if (text.size < 11.95) report(`is ${text.size.toFixed(1)} px`);
              if (frames.some(frame => frame && !contains(frame.getBoundingClientRect(), text))) report('is clipped');
              if ([...later, ...isScrolled ? [] : overlays].some(other => intersects(other.getBoundingClientRect(), text))) report('is covered');
              for (const other of texts.slice(index + 1).filter(one => intersects(one, text))) report(`overlaps "${other.element.textContent}"`);
            });
          }
          for (const summary of document.querySelectorAll('.pane:not(:has(> .has-table)) .summary-line')) {
            const lines = summary.clientHeight / parseFloat(getComputedStyle(summary).lineHeight);
            if (lines > 1.5) problems.push(`"${summary.textContent}" takes more than one line`);
          }
          return problems;
        }
        """;

    /// <summary>Waits until every picture has been laid out for its current size.</summary>
    public static Task WaitUntilSettledAsync(IPage page) => page.WaitForFunctionAsync(IsSettledScript);

    /// <summary>Lists the text that overlaps other text, is covered or clipped, or is smaller than 12 pixels.</summary>
    /// <param name="diagram">The selector of a diagram to measure in addition to the painted pictures.</param>
    public static async Task<IEnumerable<string>> FindProblemsAsync(IPage page, string description, string? diagram = null)
    {
        var found = await page.WaitForFunctionAsync(
            $"others => ({IsSettledScript})() && ({FindProblemsScript})(others)", diagram is null ? "" : $", {diagram}");
        return (await found.JsonValueAsync<string[]>()).Select(problem => $"{description}: {problem}");
    }
}
