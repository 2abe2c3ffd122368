using Microsoft.AspNetCore.Components.Web.Virtualization;

namespace DynamoKv.Web.UI.Views.Log;

/// <summary>Lists the log entries up to the cursor, newest first. Only the visible rows are read.</summary>
public sealed partial class EventList
{
    private Virtualize<LogEntry>? _rows;
    private long _lastRenderedCursor = -1;
    private IClusterLog? _lastRenderedSession;
    private bool _needsRender = true;

    [Parameter, EditorRequired]
    public IClusterLog Session { get; set; } = null!;

    /// <summary>The number of the newest entry to show.</summary>
    [Parameter]
    public long Cursor { get; set; }

    [Parameter]
    public Func<long, string> GetEventUrl { get; set; } = number => TextTemplate.Format("?e={0}", number);

    /// <inheritdoc/>
    protected override async Task OnParametersSetAsync()
    {
        _needsRender = Cursor != _lastRenderedCursor || Session != _lastRenderedSession;
        _lastRenderedCursor = Cursor;
        _lastRenderedSession = Session;
        if (_needsRender && _rows is { } rows)
        {
            await rows.RefreshDataAsync();
        }
    }

    /// <inheritdoc/>
    protected override bool ShouldRender() => _needsRender;

    private ValueTask<ItemsProviderResult<LogEntry>> ProvideRowsAsync(ItemsProviderRequest request)
    {
        var newest = Cursor - request.StartIndex;
        var oldest = Session.FirstEvent - 1;
        var count = (int)Math.Min(request.Count, Math.Max(0, newest - oldest));
        var entries = count == 0 ? [] : Session.ReadLog(newest - count + 1, count).Reverse().ToArray();
        return ValueTask.FromResult(new ItemsProviderResult<LogEntry>(entries, (int)Math.Max(0, Cursor - oldest)));
    }
}
