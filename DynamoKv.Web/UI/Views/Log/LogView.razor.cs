using DynamoKv.Engine.Projections.Entries;
using Microsoft.AspNetCore.Components.Web.Virtualization;

namespace DynamoKv.Web.UI.Views.Log;

/// <summary>
/// Shows the log up to the cursor, newest first, with filters, search and causal chains. Only visible rows are
/// rendered.
/// </summary>
public sealed partial class LogView
{
    public const string SearchFieldId = "log-search";

    private const int MaxCachedCaptions = 5_000;

    private readonly LogSearch _search = new();
    private readonly Dictionary<long, string?> _captionCache = []; // Null for an entry that has no caption.
    private readonly LastResult<ImmutableArray<LogCaptionGroup>> _earlierGroups = new();
    private EntryFilter _filter = EntryFilter.All;
    private long? _causeFilterEvent;
    private bool _showsAllEntries; // Includes entries that have no caption.
    private (Key? Chosen, bool IsFilterCleared) _keySelection;
    private ImmutableArray<LogCaptionGroup> _captionGroups = [];
    private int _scanLimit = LogSearch.DefaultScanLimit;
    private LogSearchResult? _searchResult;
    private Virtualize<LogEntry>? _rows;
    private (object?, long, EntryFilter?, long?, int, bool, Key?) _lastQuery;

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    /// <summary>The first entry of the displayed range, or null for no lower bound.</summary>
    [Parameter]
    public long? FirstEvent { get; set; }

    /// <summary>The last entry of the displayed range, or null for no upper bound.</summary>
    [Parameter]
    public long? LastEvent { get; set; }

    // The value is neither an entry kind nor a valid node name.
    private static ViewOption AnyOption => new("*", LogText.Any);

    private static ImmutableArray<ViewOption> KindOptions =>
    [
        AnyOption,
        .. Enum.GetValues<EntryKind>().Select(kind => new ViewOption($"{kind}", EntryKindFormatter.GetDisplayName(kind))),
    ];

    private EntryFilter EffectiveFilter => _filter with { First = FirstEvent, Last = LastEvent };

    /// <summary>The key by which the captions are filtered, or null to include all keys.</summary>
    private Key? NarrativeKey => _keySelection.IsFilterCleared ? null : Context.Selection.Key;

    private LogEntry? SelectedEntry => Context.Selection.Event is { } number && number <= Context.Cursor ? FindEntry(number) : null;

    private string StatusText => _causeFilterEvent is { } number ? TextTemplate.Format(LogText.CausesOf, number)
        : IsNarrativeShown ? NarrativeKey is { } key ? TextTemplate.Format(LogText.ActivityFor, key) : LogText.Activity
        : _searchResult is { } found ? TextTemplate.Format(found.Entries.Count == 0 ? LogText.NoMatches : LogText.CountFound, found.Entries.Count, found.ScannedCount)
        : TextTemplate.Format(LogText.CountAll, Math.Max(0, Context.Cursor - Context.Session.FirstEvent + 1));

    /// <summary>The newest completed request, or null if there is none or the caption list is hidden.</summary>
    private LogCaptionGroup? LatestCompletedRequest => IsNarrativeShown ? _captionGroups.FirstOrDefault(group => group.Outcome is not null) : null;

    /// <summary>True while only captions are shown: the default until the user filters or searches.</summary>
    private bool IsNarrativeShown => Context.IsOnStage || (!_showsAllEntries && _causeFilterEvent is null
        && EffectiveFilter == EntryFilter.All && Context.State.Captions.Count > 0);

    /// <inheritdoc/>
    protected override Task OnParametersSetAsync() => RefreshAsync();

    private async Task RefreshAsync()
    {
        _keySelection = _keySelection.Chosen == Context.Selection.Key ? _keySelection : (Context.Selection.Key, false);
        var query = (Context.Session, Context.Cursor, EffectiveFilter, _causeFilterEvent, _scanLimit, IsNarrativeShown, NarrativeKey);
        if (query.Equals(_lastQuery))
        {
            return;
        }

        if (!ReferenceEquals(_lastQuery.Item1, Context.Session) || _captionCache.Count > MaxCachedCaptions)
        {
            _captionCache.Clear();
        }

        _lastQuery = query;
        _captionGroups = IsNarrativeShown ? GroupCaptions() : [];
        _searchResult = _causeFilterEvent is { } number ? FindCauses(number)
            : IsNarrativeShown || EffectiveFilter == EntryFilter.All ? null
            : Search();
        if (!IsNarrativeShown && _rows is { } rows)
        {
            await rows.RefreshDataAsync();
        }
    }

    private LogSearchResult Search()
    {
        var (filter, last) = (EffectiveFilter, Math.Min(LastEvent ?? Context.Cursor, Context.Cursor));
        var found = _search.Search(Context.Session, filter, last, _scanLimit);
        if (filter.Text.Length == 0 || found.IsTruncated)
        {
            return found;
        }

        var groups = LogCaptionGroup.Create(Context.State.Captions, Context.Snapshot, null).Concat(GroupCaptions());
        var recent = LogSearchText.FindInActivity(groups, filter.Text).Select(FindEntry).OfType<LogEntry>()
            .Where(entry => filter.Fits(entry, FindEntry, _ => filter.Text));
        var entries = found.Entries.UnionBy(recent, entry => entry.Number).OrderByDescending(entry => entry.Number);
        return found with { Entries = [.. entries] };
    }

    private ImmutableArray<LogCaptionGroup> GroupCaptions()
    {
        var (session, snapshot, key) = (Context.Session, Context.Snapshot, NarrativeKey);
        var groups = LogCaptionGroup.Create(Context.State.Captions, snapshot, key, includesKeyless: Context.IsOnStage);
        if (!groups.IsEmpty || snapshot.Operations.FindLast(one => one.Key == key) is not { } latest)
        {
            return groups;
        }

        // After a jump, the page has captions only for the last few events, which may not include the key's request.
        return _earlierGroups.Get((session, latest), () =>
        {
            var earlier = new LogCursor(session);
            earlier.MoveTo(OperationEventFinder.FindPrevious(session, Context.Cursor + 1, latest.Id) ?? Context.Cursor);
            return LogCaptionGroup.Create(earlier.Captions, snapshot, key);
        });
    }

    private Task SetShowAllAsync(bool showsAll)
    {
        _showsAllEntries = showsAll;
        return RefreshAsync();
    }

    private LogSearchResult FindCauses(long number)
    {
        LogEntry[] causes = FindEntry(number) is { } entry ? [.. EntryFilter.CausesOf(entry, FindEntry)] : [];
        return new LogSearchResult(causes, causes.Length, IsTruncated: false, IsComplete: true);
    }

    private LogEntry? FindEntry(long number) => LogSearch.FindEntry(Context.Session, number);

    private OperationId? GetOperationId(LogEntry entry) => EntryFilter.OperationOf(entry, FindEntry);

    private ValueTask<ItemsProviderResult<LogEntry>> ProvideRowsAsync(ItemsProviderRequest request)
    {
        var result = _searchResult is { } found
            ? new ItemsProviderResult<LogEntry>([.. found.Entries.Skip(request.StartIndex).Take(request.Count)], found.Entries.Count)
            : ReadUnfilteredRows(request);
        CacheCaptions(result.Items.Reverse());
        return ValueTask.FromResult(result);
    }

    /// <summary>Returns an entry's caption, or null if it has none.</summary>
    private string? GetCaption(LogEntry entry) => _captionCache.GetValueOrDefault(entry.Number);

    /// <summary>Computes and caches the captions of entries, which must be ordered oldest first.</summary>
    private void CacheCaptions(IEnumerable<LogEntry> entries)
    {
        ClusterSnapshot? before = null;
        foreach (var entry in entries.Where(entry => !_captionCache.ContainsKey(entry.Number)))
        {
            before = before?.EventNumber == entry.Number - 1 ? before : Context.Session.SnapshotAt(entry.Number - 1);
            _captionCache[entry.Number] = Narration.Of(entry, before)?.Text;
            before = before.Apply(entry);
        }
    }

    private ItemsProviderResult<LogEntry> ReadUnfilteredRows(ItemsProviderRequest request)
    {
        var newest = Context.Cursor - request.StartIndex;
        var oldest = Context.Session.FirstEvent - 1;
        var count = (int)Math.Min(request.Count, Math.Max(0, newest - oldest));
        var entries = count == 0 ? [] : Context.Session.ReadLog(newest - count + 1, count).Reverse().ToArray();
        return new ItemsProviderResult<LogEntry>(entries, (int)Math.Max(0, Context.Cursor - oldest));
    }

    private string GetRowClass(LogEntry entry) =>
        (entry.Number == Context.Cursor ? "is-cursor " : string.Empty) + (entry.Number == Context.Selection.Event ? "is-chosen" : string.Empty);

    private void ToggleSelection(LogEntry entry) => Context.Host.Select(Context.Selection with
    {
        Event = Context.Selection.Event == entry.Number ? null : entry.Number,
        Operation = GetOperationId(entry) ?? Context.Selection.Operation,
    });

    private Task ShowCausesAsync(long number)
    {
        _causeFilterEvent = number;
        return RefreshAsync();
    }

    private Task ShowOperationAsync(LogEntry entry) => ApplyFilterAsync(EntryFilter.All with { Operation = GetOperationId(entry) });

    private Task FilterByKindAsync(string text) =>
        ApplyFilterAsync(_filter with { Kind = Enum.TryParse<EntryKind>(text, out var kind) ? kind : null });

    private Task FilterByNodeAsync(string text) =>
        ApplyFilterAsync(_filter with { Node = NodeId.TryParse(text, out var node) ? node : null });

    private Task FilterByKeyAsync(string? text)
    {
        _keySelection = _keySelection with { IsFilterCleared = true };
        return ApplyFilterAsync(_filter with { Key = Key.TryCreate(text, out var key, out _) ? key : null });
    }

    private Task FilterByTextAsync(string? text) =>
        ApplyFilterAsync(_filter with { Text = text ?? string.Empty });

    private Task FilterByOperationAsync(string? text) =>
        ApplyFilterAsync(_filter with { Operation = ParseOperationId(text) });

    private Task ClearFilterAsync()
    {
        _keySelection = _keySelection with { IsFilterCleared = true };
        return ApplyFilterAsync(EntryFilter.All);
    }

    private Task ExtendSearchAsync()
    {
        _scanLimit *= 4;
        return RefreshAsync();
    }

    private Task ApplyFilterAsync(EntryFilter filter)
    {
        (_filter, _causeFilterEvent, _scanLimit) = (filter, null, LogSearch.DefaultScanLimit);
        return RefreshAsync();
    }

    // Parses an operation ID in the log's format, such as "A#12".
    private static OperationId? ParseOperationId(string? text)
    {
        var separatorIndex = text?.LastIndexOf('#') ?? -1;
        return separatorIndex > 0 && NodeId.TryParse(text![..separatorIndex], out var entry)
            && long.TryParse(text[(separatorIndex + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? new OperationId(entry, number)
                : null;
    }
}
