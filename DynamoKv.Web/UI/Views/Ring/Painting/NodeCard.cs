using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws a node as a card that contains its name, role, state and values.</summary>
internal static class NodeCard
{
    private const double Padding = 6;
    private const double RowHeight = 23;
    private const double FaultTabHeight = 14;
    private const double NoteGap = 5;

    private static readonly double[] WideWidths = [230, 200, 176];

    public static Extent Narrow { get; } = new(96, 54);

    public static Extent Small { get; } = new(110, 54);

    public static Extent Regular { get; } = new(134, 60);

    public static Extent WithNote { get; } = new(134, 76);

    public static Extent Tall { get; } = new(152, 83);

    /// <summary>Returns true if the node has a note that needs a row below its values.</summary>
    public static bool NeedsNoteRow(NodeMark node, RingLayout scene) =>
        !node.ValueLabels.IsEmpty && GetNotes(node, scene).Count > 0;

    /// <summary>Lists the sizes that suit a scene's cards, best first.</summary>
    public static Extent[] ListSizes(RingLayout scene, bool isDetailed)
    {
        Extent[] tall = isDetailed && scene.Nodes.Any(node => NeedsSecondRow(node, scene)) ? [Tall] : [];
        Extent[] noted = scene.Nodes.Any(node => NeedsNoteRow(node, scene))
            ? [WithNote, WithNote with { Width = Small.Width }]
            : [];
        return scene.IsSimplified ? [Small, Narrow] : [.. tall, .. noted, Regular, Small];
    }

    /// <summary>Returns the width at which one row holds the node's values in full.</summary>
    public static double MeasureWidth(NodeMark node) =>
        (2 * Padding) + MeasureValues(node) + PictureFont.Small.Measure(GetValueNote(node)) + NoteGap;

    /// <summary>Returns true if even the tall card must shorten one of the node's values.</summary>
    public static bool ShortensValues(NodeMark node, RingLayout scene) => MeasureTallWidth(node, scene) > Tall.Width;

    /// <summary>Lists the sizes, widest first, that show more of the values than the tall card does.</summary>
    public static IEnumerable<Extent> ListWideSizes(RingLayout scene)
    {
        var needed = scene.Nodes.Select(node => MeasureTallWidth(node, scene)).DefaultIfEmpty().Max();
        return WideWidths.Where((_, index) => needed > WideWidths.ElementAtOrDefault(index + 1) && needed > Tall.Width)
            .Select(width => Tall with { Width = width });
    }

    public static void Paint(
        Drawing card, Bounds box, NodeMark node, RingLayout scene, Selection selection)
    {
        var outline = node.IsInvolved || node.IsAbsent ? $"hollow ink-hue {node.Style.HueClass}" : "soft";
        card.Rect(box, $"node-card {outline} {(node.IsAbsent ? "is-dashed" : "")}", 9);
        var head = box.At(Padding, box.Height < Regular.Height ? 15 : 17);
        var left = 4 + card.Badge(
            head, node.View.Id.Value, node.Style, node.IsAbsent ? "is-absent" : node.HasDeparted ? "is-aside" : "");

        var notes = GetNotes(node, scene);
        var noteRows = (box.Height >= WithNote.Height ? 2 : 1) - (node.ValueLabels.IsEmpty ? 0 : 1);
        var shown = notes.Take(noteRows).SelectMany(note => note.Wordings);
        var suspicion = node.TagLines.Except(shown).FirstOrDefault();
        var role = PictureFont.Small.Choose(box.Right - left - 3, GetRoles(node, scene, suspicion));
        var roleInk = node.IsAbsent ? "ink-bad" : suspicion is null ? "ink-quiet" : "ink-warning";
        card.Text(head with { X = left }, role, PictureFont.Small, "node-role " + roleInk);
        PaintFaults(card, box, node);

        var (row, width) = (head.Offset(0, RowHeight + 2), box.Width - (2 * Padding));
        if (node.ValueLabels.IsEmpty)
        {
            notes.Add(([DescribeEmpty(node, scene)], "ink-quiet"));
        }
        else
        {
            var valueNote = scene.IsSimplified ? ""
                : noteRows == 0 && node.Freshness == ReplicaFreshness.MissingSibling ? RingText.CardIncomplete
                : GetValueNote(node);
            PaintValues(
                card, row, width, node, selection.Version, valueNote, box.Height >= Tall.Height && notes.Count == 0);
            row = row.Offset(0, RowHeight);
        }

        foreach (var (wordings, ink) in notes.Take(noteRows))
        {
            card.Text(row, PictureFont.Small.Choose(width, wordings), PictureFont.Small, "node-note " + ink);
            row = row.Offset(0, RowHeight);
        }
    }

    private static double MeasureTallWidth(NodeMark node, RingLayout scene)
    {
        if (node.ValueLabels.Length < 2 || GetNotes(node, scene).Count > 0)
        {
            return MeasureWidth(node);
        }

        var first = node.ValueLabels.Take(CountFirstRow(node)).Select(value => value.Text);
        return Math.Max((2 * Padding) + ValueRow.Measure(first), MeasureWidth(node) - ValueRow.Measure(first));
    }

    private static int CountFirstRow(NodeMark node) => Math.Min(2, (node.ValueLabels.Length + 1) / 2);

    private static bool NeedsSecondRow(NodeMark node, RingLayout scene) => GetNotes(node, scene).Count > 0
        || MeasureValues(node) + PictureFont.Small.Measure(GetValueNote(node)) > Regular.Width - (2 * Padding);

    /// <summary>Draws the faults on a tab across the top edge, where even the smallest card has room.</summary>
    private static void PaintFaults(Drawing card, Bounds box, NodeMark node)
    {
        if (node.Faults.IsEmpty)
        {
            return;
        }

        var text = PictureFont.Small.Choose(
            box.Width - 38, string.Join(", ", node.Faults),
            string.Join(", ", node.Faults.Select(fault => fault.Split(' ')[0])));
        var tab = new Bounds(box.X + 28, box.Y - 5, PictureFont.Small.Measure(text) + 8, FaultTabHeight);
        var group = card.Group("fault-tab");
        group.Rect(tab, "hollow ink-bad is-thin", 4);
        group.CenteredText(tab.Center, text, PictureFont.Small, "node-faults ink-bad");
    }

    /// <summary>Returns the notes in order of importance, each with its wordings from longest to shortest.</summary>
    private static List<(string[] Wordings, string Ink)> GetNotes(NodeMark node, RingLayout scene)
    {
        List<(string[] Wordings, string Ink)> notes = [];
        if (node.Freshness == ReplicaFreshness.MissingSibling && !scene.IsSimplified)
        {
            notes.Add(([RingText.CardMissingSibling], "ink-bad"));
        }

        notes.AddRange(scene.Requests.LostHints.Where(hint => hint.Holder == node.View.Id).Select(hint =>
            (new[] { TextTemplate.Format(RingText.CardLostHint, hint.Target), RingText.CardLostHintBrief }, "ink-bad")));
        if (scene.Moves.Describe(node.View.Id) is [_, ..] move)
        {
            notes.Add((move, ""));
        }

        notes.AddRange(node.TagLines.Select(line => (new[] { line, RingText.TagSuspectedBrief }, "ink-warning")));
        return notes;
    }

    private static double MeasureValues(NodeMark node) =>
        ValueRow.Measure(node.ValueLabels.Select(value => value.Text));

    private static void PaintValues(
        Drawing card, Point row, double width, NodeMark node, Dot? selected, string note, bool hasTwoRows)
    {
        var noteWidth = note.Length == 0 ? 0 : PictureFont.Small.Measure(note) + NoteGap;
        var fitsOneRow = MeasureValues(node) + noteWidth <= width;
        var share = width * (hasTwoRows ? 2 : 1) / node.ValueLabels.Length;
        var values = node.ValueLabels.Select(value => (
            fitsOneRow || DrawingMarks.MeasureValue(value.Text) <= share ? value.Text : value.DistinctText,
            GetCssClass(value, node, selected))).ToArray();
        if (hasTwoRows && !fitsOneRow)
        {
            var firstRowCount = CountFirstRow(node);
            card.Values(row, width, values[..firstRowCount]);
            (row, values) = (row.Offset(0, RowHeight), values[firstRowCount..]);
        }

        card.Text(card.Values(row, width - noteWidth, values), note, PictureFont.Small, "node-note ink-bad");
    }

    private static string GetCssClass(StoredValueLabel value, NodeMark node, Dot? selected) => string.Concat(
        value.IsOutdated ? "is-old " : "", value.IsDeleted ? "is-deleted " : "", node.IsAbsent ? "is-away " : "",
        value.IsInMemory ? "is-in-memory " : "", value.HintTarget is null ? "" : "is-hint ",
        value.Dot == selected ? "is-selected" : "");

    private static string GetValueNote(NodeMark node) => node.Freshness == ReplicaFreshness.Stale ? RingText.CardStale
        : node.ValueLabels.Any(value => value.IsInMemory) ? RingText.ValueLabelMemoryLine
        : "";

    /// <summary>Returns the wordings of the node's role and state, longest first.</summary>
    /// <param name="tag">A tag that has no row of its own. It follows the role if it fits.</param>
    private static string[] GetRoles(NodeMark node, RingLayout scene, string? tag)
    {
        var state = node.HasDeparted ? RingText.Departed
            : node.IsAbsent || node.IsUnasked ? node.ConditionLabel
            : RingMemberStatuses.Format(node.MemberStatus);
        var target = node.ValueLabels.Select(value => value.HintTarget).FirstOrDefault(found => found is not null);
        string[] roles = node.PreferenceRank is { } rank && scene.HasRanks
            ? [TextTemplate.Format(RingText.WalkTaken, rank), TextTemplate.Format("#{0}", rank)]
            : target is not null && scene.IsSimplified
            ? [TextTemplate.Format(RingText.CardCopyFor, target), RingText.CardCopy]
            : target is not null ? [TextTemplate.Format(RingText.ValueLabelHintLine, target), RingText.CardHint]
            : IsReplica(node, scene) ? [FlowText.RoleReplica]
            : scene.Keys.Any(key => key.IsSelected && key.NextPreferenceList.Contains(node.View.Id))
                && !scene.Moves.Keys.IsEmpty && state is null ? [RingText.CardNewReplica]
            : scene.Requests.Quorum?.Coordinator == node.View.Id && !scene.IsSimplified ? [FlowText.RoleCoordinator, ""]
            : [];
        IEnumerable<string> Combine(string text) =>
            roles.Where(role => role.Length > 0).Select(role => $"{role}, {text}");
        if (state is null && tag is null && node is { Rack: { } rack, RackLabel: { } label })
        {
            return roles is [] or [.., ""] ? [.. Combine(label), label, rack] : [.. Combine(label), .. Combine(rack)];
        }

        // A card that is too narrow for its state shows the state's icon, or nothing, instead of a fragment.
        return state is not null ? [.. Combine(state), state, node.IsAbsent ? NodeConditionFormatter.GetIcon(node.View) : ""]
            : tag is null ? (roles.Length > 0 ? roles : [NodeConditionFormatter.FormatKeyCount(node.View), ""])
            : roles.Length > 0 ? [.. Combine(tag), .. Combine(RingText.TagSuspectedBrief), .. roles]
            : [tag, RingText.TagSuspectedBrief, ""];
    }

    private static bool IsReplica(NodeMark node, RingLayout scene) =>
        scene.Keys.Any(key => key.IsSelected && key.PreferenceList.Contains(node.View.Id));

    private static string DescribeEmpty(NodeMark node, RingLayout scene) =>
        node.PreferenceRank is not null || (!scene.HasRing && IsReplica(node, scene))
            ? (node.View.IsWhole ? RingText.SlotEmpty : RingText.ValueUnknown)
        : node.Hints.Any(hints => hints.Count > 0) ? node.HintSummary
        : node.HasDeparted ? RingText.CardLeft
        : scene.Walk.IsEmpty && !scene.IsSimplified ? ""
        : scene.Moves.Keys.Any(move => move.To.Contains(node.View.Id)
            && scene.Keys.Any(key => key.IsSelected && key.Key == move.Key)) ? RingText.SlotEmpty
        : RingText.CardNotReplica;
}
