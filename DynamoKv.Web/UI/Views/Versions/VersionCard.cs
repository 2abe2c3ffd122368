using DynamoKv.Engine.Projections.Graphs;

namespace DynamoKv.Web.UI.Views.Versions;

/// <summary>
/// Draws versions as cards. Each clock entry has the same position on every card, and is filled where the version
/// contains a write that a sibling has not seen.
/// </summary>
internal sealed class VersionCard
{
    public const double RowHeight = 25;

    private const double Padding = 8;
    private const double EntryGap = 3;
    private const double PreferredEntryWidth = 68;
    private const double MaxNameWidth = 54;
    private const int MaxValueLines = 3;

    private readonly VersionGraph _graph;
    private readonly ViewContext _context;
    private readonly VersionActor[] _actors;
    private readonly Dictionary<VersionActor, double> _entryWidths;
    private readonly List<List<VersionActor>> _clockRows = [];
    private readonly bool _isDetailed;

    /// <param name="isDetailed">True to name each version and its holders.</param>
    public VersionCard(VersionGraph graph, ViewContext context, double width, bool isDetailed)
    {
        (_graph, _context, Width, _isDetailed) = (graph, context, width, isDetailed);
        var entries = graph.Versions.SelectMany(version => version.Written.Version.Clock.Entries).ToArray();
        _actors = [.. entries.Select(entry => entry.Actor).Distinct().Order()];
        _entryWidths = _actors.ToDictionary(
            actor => actor,
            actor => 6 + graph.Versions.Max(version => PictureFont.SmallBold.Measure(Format(version, actor))));
        foreach (var actor in _actors)
        {
            if (_clockRows is [] || MeasureEntries([.. _clockRows[^1], actor]) > Room + EntryGap)
            {
                _clockRows.Add([]);
            }

            _clockRows[^1].Add(actor);
        }
    }

    public double Width { get; }

    /// <summary>True to wrap long values instead of truncating them. A detailed card always wraps them.</summary>
    public bool WrapsValues { get; init; }

    private double Room => Width - (2 * Padding);

    public Extent Measure(GraphVersion version) => new(
        Width, 10 + ((GetValueLines(version).Length + CountClockRows(version)) * RowHeight)
            + (GetNotes(version).Count() * PictureFont.LineHeight));

    public void Paint(Drawing drawing, GraphVersion version, Point corner)
    {
        var box = new Bounds(corner.X, corner.Y, Width, Measure(version).Height);
        var (card, at) = (PaintFrame(drawing, version, box), box.At(Padding, 17));
        var (tag, isLost) = (GetTag(version), GetLossTag(version) is not null);
        card.Text(at.Offset(Room - PictureFont.Small.Measure(tag), 0), tag, PictureFont.Small, isLost
            ? "version-lost ink-bad" : "ink-quiet");
        foreach (var line in GetValueLines(version))
        {
            card.Value(at, line, GetValueRoom(version), GetValueClass(version));
            at = at.Offset(0, RowHeight);
        }

        foreach (var (index, actors) in _clockRows.Take(CountClockRows(version)).Index())
        {
            var spare = (Room + EntryGap - MeasureEntries(actors)) / actors.Count;
            PaintClock(card, version, at.Offset(0, index * RowHeight), actors, spare);
        }

        foreach (var (index, note) in GetNotes(version).Index())
        {
            card.Text(at.Offset(0, (CountClockRows(version) * RowHeight) + (index * PictureFont.LineHeight) - 4), note,
                PictureFont.Small, "version-note ink-quiet");
        }
    }

    /// <summary>Draws a version on one line, for a key with more siblings than there is room for cards.</summary>
    public void PaintRow(Drawing drawing, GraphVersion version, Bounds box)
    {
        var row = PaintFrame(drawing, version, box, isPlain: true);
        if (version.IsOrderedByTimestamp || version.IsExpired)
        {
            PaintRowWithoutClock(row, version, box);
            return;
        }

        var ranked = _actors.OrderByDescending(actor => _graph.Current.Any(one => IsAhead(one, actor))).ToArray();
        var shown = ranked.Where((_, index) => index == 0 || MeasureEntries(ranked[..(index + 1)]) <= box.Width - 76)
            .Order().ToArray();
        var more = shown.Length < _actors.Length ? TextTemplate.Format("+{0}", _actors.Length - shown.Length) : "";
        var end = box.At(box.Width - PictureFont.Small.Measure(more) - 2, box.Height / 2);
        var start = end.Offset(-MeasureEntries(shown), 0);
        row.Value(box.At(3, box.Height / 2), VersionLabels.FormatValue(version.Written), start.X - box.X - 8,
            GetValueClass(version));
        PaintClock(row, version, start, shown, spare: 0);
        row.Text(end, more, PictureFont.Small, "ink-quiet");
    }

    private static void PaintRowWithoutClock(Drawing row, GraphVersion version, Bounds box)
    {
        var time = version.IsOrderedByTimestamp ? TextTemplate.FormatTime(version.Written.Version.WrittenAt) : null;
        var note = $"{GetLossTag(version)} {time}".Trim();
        var room = box.Width - PictureFont.Small.Measure(note) - 2;
        row.Value(
            box.At(3, box.Height / 2), VersionLabels.FormatValue(version.Written), room - 8, GetValueClass(version));
        row.Text(box.At(room, box.Height / 2), note, PictureFont.Small,
            GetLossTag(version) is null ? "ink-quiet" : "version-lost ink-bad");
    }

    private static string? GetLossTag(GraphVersion version) =>
        version.IsLost ? VersionsText.LostTag : version.IsExpired ? VersionsText.Expired : null;

    private static string GetValueClass(GraphVersion version) =>
        version.Written.Version.IsTombstone || version.IsExpired ? "is-deleted" : version.IsCurrent ? "" : "is-old";

    private Drawing PaintFrame(Drawing drawing, GraphVersion version, Bounds box, bool isPlain = false)
    {
        var (written, selection) = (version.Written, _context.Selection);
        var state = version.IsExpired ? "is-expired" : version.IsCurrent ? "is-current" : "is-superseded";
        var cssClass = $"version {state} {(written.Version.IsTombstone ? "is-tombstone" : "")}";
        var isSelected = selection.Version is { } dot ? dot == written.Dot : written.Operation is { } id
            && id == selection.Operation;
        var card = drawing.Button(
            cssClass, VersionLabels.FormatAccessibleLabel(_graph, version), new(Version: written.Dot), isSelected);
        card.Rect(box.Grow(isPlain ? 0 : 3), "focus-frame", isPlain ? 6 : 12);
        if (!isPlain)
        {
            card.Rect(box, version.IsCurrent && !version.IsExpired ? "version-box hollow" : "version-box soft", 9);
        }

        if (version.Holders.Any(holder => holder.Node == selection.Node))
        {
            var hue = NodeStyle.ForNode(_context.Snapshot, selection.Node!.Value).HueClass;
            card.Group("held-mark", TextTemplate.Format(VersionsText.HeldBy, selection.Node))
                .Rect(new Bounds(box.X - 3, box.Y + 5, 6, box.Height - 10), "solid ink-hue " + hue, 3);
        }

        return card;
    }

    /// <param name="spare">The width by which each entry may grow. Negative if the entry does not fit.</param>
    private void PaintClock(
        Drawing card, GraphVersion version, Point start, IEnumerable<VersionActor> actors, double spare)
    {
        foreach (var actor in actors)
        {
            var pitch = Math.Min(_entryWidths[actor] + spare, Math.Max(_entryWidths[actor], PreferredEntryWidth));
            var box = new Bounds(start.X, start.Y - 10, pitch - EntryGap, 21);
            start = start.Offset(pitch, 0);
            var style = NodeStyle.ForNode(_context.Snapshot, actor.Node);
            card.ClockEntry(box, Format(version, actor), style, IsAhead(version, actor));
        }
    }

    private bool IsAhead(GraphVersion version, VersionActor actor) => version.IsCurrent
        && (actor == version.Written.Dot.Actor
            || _graph.Current.Any(other => !GetWrites(other, actor).Includes(GetWrites(version, actor))));

    private ActorWrites GetWrites(GraphVersion version, VersionActor actor) =>
        _graph.Numbering.GetWrites(version.Written.Version, actor);

    private string Format(GraphVersion version, VersionActor actor) => TextTemplate.Format(
        "({0}{1},{2})", DrawingMarks.FitName(actor.Node.Value), _graph.Numbering.GetPrimes(actor, _actors),
        GetWrites(version, actor));

    private double MeasureEntries(IEnumerable<VersionActor> actors) => actors.Sum(actor => _entryWidths[actor]);

    private int CountClockRows(GraphVersion version) => version.IsOrderedByTimestamp ? 0 : _clockRows.Count;

    private string? FindClient(WrittenVersion written) => written.Operation is { } operation
        && _context.ClientNames.FindName(operation, written.Client) is { } name
        ? ClientDisplayName.Format(name)
        : null;

    private string GetTag(GraphVersion version) => GetLossTag(version) ?? ChooseNames(version);

    /// <summary>A small card names its client. A lesson refers to versions, so there the version comes first.</summary>
    private string ChooseNames(GraphVersion version)
    {
        var name = IsNamed(version) ? VersionLabels.FormatName(version.Written) : "";
        if (_isDetailed || FindClient(version.Written) is not { } writer)
        {
            return PictureFont.Small.Fit(name, MaxNameWidth);
        }

        var client = PictureFont.Small.Fit(writer, MaxNameWidth);
        if (name.Length == 0 || _context.Stage?.Subject is null)
        {
            return client;
        }

        var both = $"{name} · {client}";
        var valueWidth = PictureFont.Bold.Measure(VersionLabels.FormatValue(version.Written));
        return valueWidth + DrawingMarks.ValuePadding <= GetRoomBeside(both) ? both : name;
    }

    /// <summary>A slide omits the names, because an audience would read "v9" and "v10" as an order.</summary>
    private bool IsNamed(GraphVersion version) => version.Written.Ordinal > 0 && _context.Stage?.IsSlide != true;

    private double GetValueRoom(GraphVersion version) => GetRoomBeside(GetTag(version));

    private double GetRoomBeside(string tag) => Room - PictureFont.Small.Measure(tag) - 4;

    private string[] GetValueLines(GraphVersion version)
    {
        var value = VersionLabels.FormatValue(version.Written);
        var lines = _isDetailed || WrapsValues
            ? PictureFont.Bold.Wrap(value, GetValueRoom(version) - DrawingMarks.ValuePadding)
            : [];
        return lines.Count <= 1 ? [value]
            : lines.Count <= MaxValueLines ? [.. lines]
            : [.. lines[..(MaxValueLines - 1)], string.Join(' ', lines[(MaxValueLines - 1)..])];
    }

    private IEnumerable<string> GetNotes(GraphVersion version)
    {
        var written = version.Written;
        string?[] notes =
        [
            !version.IsOrderedByTimestamp ? null : PictureFont.Small.Choose(
                Room, VersionLabels.FormatTimestamp(written.Version),
                TextTemplate.FormatTime(written.Version.WrittenAt)),
            !_isDetailed ? null : VersionLabels.FormatWriter(written with { Client = FindClient(written) })
                + (version.Holders.IsEmpty ? "" : " · " + VersionLabels.FormatHeldByText(version)),
        ];
        return notes.OfType<string>().SelectMany(note => PictureFont.Small.Wrap(note, Room));
    }
}
