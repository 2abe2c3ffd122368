using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>Takes the manual's picture of the Lab, with notes in place of the toolbars.</summary>
/// <remarks>Each note points at a label, so the notes follow the layout, and a missing label is an error.</remarks>
internal static class AnnotatedLabPicture
{
    private const string AddNotesScript = """
        ({ notes, isTop }) => {
          const add = (parent, style, text = '') => {
            const element = Object.assign(document.createElement('div'), { textContent: text });
            element.style.cssText = style;
            return parent.appendChild(element);
          };
          const findLabel = (pane, text) => {
            const label = [...pane.querySelectorAll('svg text')].find(one => one.textContent.trim() === text);
            if (!label) throw new Error(`The picture has no label "${text}".`);
            const box = label.getBoundingClientRect();
            return { x: box.left + box.width * .7, y: isTop ? box.top - 7 : box.bottom + 7 };
          };
          const findArc = (pane, box) => {
            const distance = point => Math.hypot(point.x - box.left - box.width / 2, point.y - box.top);
            return [...pane.querySelectorAll('path.band')]
              .flatMap(path => Array.from({ length: 200 }, (_, step) =>
                path.getPointAtLength(path.getTotalLength() * step / 200).matrixTransform(path.getScreenCTM())))
              .reduce((best, point) => distance(point) < distance(best) ? point : best);
          };
          const shell = document.querySelector('.shell');
          const [ink, paper] = shell.matches('.is-dark') ? ['#7fd8e0', '#0d1117'] : ['#00616b', '#fff'];
          const panes = [...document.querySelectorAll('.pane')].map(pane => pane.getBoundingClientRect());
          const edge = isTop ? panes[0].top - 4 : panes[0].bottom + 4;
          const band = add(shell, `position: fixed; z-index: 9000; display: flex; gap: 16px; padding: 6px 12px;
            inset: ${isTop ? `0 0 ${innerHeight - edge}px` : `${edge}px 0 0`}; background: ${paper}`);
          const boxes = notes.map(note => add(band, `flex: 1; align-content: center; border: 2px solid ${ink};
            border-radius: 8px; padding: 0 6px; color: ${ink}; font-size: 16px; font-weight: 600; line-height: 1.25;
            text-align: center`, note.text));
          notes.forEach((note, index) => {
            const pane = document.querySelectorAll('.pane')[note.pane];
            const from = boxes[index].getBoundingClientRect();
            const { x, y } = note.label ? findLabel(pane, note.label) : findArc(pane, from);
            const dx = Math.min(Math.max(x, from.left + 12), from.right - 12) - x;
            const dy = (isTop ? from.bottom : from.top) - y;
            const mark = `position: fixed; z-index: 9001; left: ${x}px; top: ${y}px; background: ${ink}`;
            add(shell, `${mark}; width: ${Math.hypot(dx, dy)}px; height: 1px; opacity: .6; transform-origin: 0 50%;
              rotate: ${Math.atan2(dy, dx)}rad`);
            add(shell, `${mark}; width: 8px; height: 8px; margin: -4px; border-radius: 50%`);
          });
        }
        """;

    /// <summary>Replaces the label of a note that points at the ring's arcs, which have no text.</summary>
    private const string NearestArc = "";

    private static readonly (Pane Pane, string Label, string Text)[] TopNotes =
    [
        (Pane.Ring, "3", "The first N nodes clockwise from the key are its replicas."),
        (Pane.Ring, "replica 3", "Yellow values are current. Gray ones are out of date."),
        (Pane.Ring, "Bob", "The selected request, here and on the right."),
        (Pane.Flow, "lost: receiver down", "Time runs to the right. A lost message ends in a cross."),
        (Pane.Flow, "2", "The green numbers count responses toward W or R."),
    ];

    private static readonly (Pane Pane, string Label, string Text)[] BottomNotes =
    [
        (Pane.Ring, "✓ W = 2 reached", "A and D formed the quorum. B did not respond."),
        (Pane.Ring, NearestArc, "Each node owns the arcs that have its color."),
        (Pane.Clocks, "(D,2)", "An entry is filled where it is ahead of the sibling's."),
        (Pane.Merkle, "= 14 keys", "Where two replicas' hashes match, keys are skipped."),
        (Pane.Merkle, "B: milk", "Red hashes differ, and lead down to the key."),
    ];

    private enum Pane
    {
        Ring,
        Flow,
        Clocks,
        Merkle,
    }

    public static async Task SaveAsync(IPage page, string path)
    {
        foreach (var (band, isTop) in new[] { (TopNotes, true), (BottomNotes, false) })
        {
            var notes = band.Select(note => new { pane = (int)note.Pane, label = note.Label, text = note.Text });
            await page.EvaluateAsync(AddNotesScript, new { notes = notes.ToArray(), isTop });
        }

        await page.ScreenshotAsync(new PageScreenshotOptions { Path = path });
    }
}
