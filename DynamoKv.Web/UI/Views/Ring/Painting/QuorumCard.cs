using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws the quorum: one slot per replica in order of response, and a mark after the R-th or W-th.</summary>
internal static class QuorumCard
{
    private const double Pitch = 28;
    private const double Padding = 8;
    private const double StatusHeight = 26;
    private const int MaxDetailedSlots = 5;

    public static RingInset Create(QuorumMeter meter, RingLayout scene, double width, bool isDetailed)
    {
        var columns = isDetailed && meter.Slots.Length <= MaxDetailedSlots ? 1 : (int)((width - Padding) / Pitch);
        var height = (columns == 1 ? 46 : StatusHeight) + (Pitch * Math.Ceiling((double)meter.Slots.Length / columns));
        return new RingInset(new Extent(width, height), default, (drawing, box) =>
        {
            var card = PaintOutline(drawing, box, meter);
            if (columns == 1)
            {
                PaintList(card, box, meter, scene);
            }
            else
            {
                PaintRows(card, box, meter, scene, columns);
            }

            PaintStatus(card, box, meter);
        })
        {
            Owner = meter.Coordinator,
        };
    }

    /// <summary>Returns a card without slots, for a side of a partition that has no room for them.</summary>
    public static RingInset CreateStatus(QuorumMeter meter, double width) => new(
        new Extent(width, StatusHeight), default,
        (drawing, box) => PaintStatus(PaintOutline(drawing, box, meter), box, meter))
    {
        Owner = meter.Coordinator,
    };

    /// <summary>Returns the width at which a detailed card shortens no value.</summary>
    public static double MeasureWidth(QuorumMeter meter) => meter.Slots.Select(slot =>
        (2 * Padding) + DrawingMarks.MeasureBadge(slot.Node.Value) + 4 + PictureFont.Small.Measure(GetNote(slot))
            + ValueRow.Measure(slot.Values.Select(value => value.Text))).DefaultIfEmpty().Max();

    private static string GetNote(QuorumSlot slot) => slot.IsStale ? RingText.CardStale : slot.Outcome;

    private static Drawing PaintOutline(Drawing drawing, Bounds box, QuorumMeter meter)
    {
        var card = drawing.Group(meter.HasFailed ? "quorum-meter is-failed" : "quorum-meter", meter.Description);
        card.Rect(box, "soft", 8);
        return card;
    }

    private static void PaintStatus(Drawing card, Bounds box, QuorumMeter meter)
    {
        var (symbol, ink) = meter.HasFailed ? ("✕ ", "ink-bad") : meter.IsReached ? ("✓ ", "ink-good")
            : ("", "ink-quiet");
        var status = PictureFont.SmallBold.Choose(
            box.Width - 4, $"{symbol}{meter.Threshold} {meter.Status}", symbol + meter.Threshold);
        var center = box.At(box.Width / 2, box.Height - (StatusHeight / 2));
        card.CenteredText(center, status, PictureFont.SmallBold, "meter-label " + ink);
    }

    private static void PaintRows(Drawing card, Bounds box, QuorumMeter meter, RingLayout scene, int columns)
    {
        var left = ((box.Width - (Math.Min(columns, meter.Slots.Length) * Pitch)) / 2) + 3;
        foreach (var (index, slot) in meter.Slots.Index())
        {
            var at = box.At(left + (index % columns * Pitch), 17 + (Pitch * (index / columns)));
            card.Badge(at, NodeDisc.Abbreviate(slot.Node), scene.GetStyle(slot.Node), GetCssClass(slot));
            if (index + 1 == meter.Required)
            {
                card.Line(at.Offset(25, -13), at.Offset(25, 13), "meter-mark stroke");
            }
        }
    }

    private static void PaintList(Drawing card, Bounds box, QuorumMeter meter, RingLayout scene)
    {
        var title = TextTemplate.Format(RingText.QuorumTitle, meter.Coordinator);
        card.Text(box.At(Padding, 13), PictureFont.Small.Choose(box.Width - 12, title, RingText.CardQuorum),
            PictureFont.Small, "ink-quiet");
        foreach (var (index, slot) in meter.Slots.Index())
        {
            var at = box.At(Padding, 36 + (index * Pitch));
            if (index + 1 == meter.Required)
            {
                card.Line(
                    at.Offset(0, Pitch / 2), at.Offset(box.Width - (2 * Padding), Pitch / 2), "meter-mark stroke");
            }

            at = at with { X = card.Badge(at, slot.Node.Value, scene.GetStyle(slot.Node), GetCssClass(slot)) + 4 };
            var note = GetNote(slot);
            var room = box.Right - Padding - at.X - PictureFont.Small.Measure(note);
            var values = slot.Values.Length > 1 && ValueRow.Measure(slot.Values.Select(value => value.Text)) > room
                ? [new RequestValue(
                    TextTemplate.Format(RingText.ValueLabelVersions, slot.Values.Length),
                    slot.Values.All(value => value.IsDeleted))]
                : slot.Values;
            at = card.Values(at, room, [.. values.Select(value => value.ToLabel(isStale: slot.IsStale))]);
            var full = slot.Replaces is { } replica
                ? TextTemplate.Format(RingText.ValueLabelHintFor, note, replica)
                : note;
            card.Text(at, PictureFont.Small.Choose(box.Right - at.X - 2, full, note), PictureFont.Small, "ink-quiet");
        }
    }

    private static string GetCssClass(QuorumSlot slot) =>
        $"meter-slot {(slot.IsFilled ? "is-filled" : "is-absent")} {(slot.Replaces is null ? "" : "is-fallback")}";
}
