// Lets the user select a time range by dragging across a plot. The two sliders are an alternative to dragging.
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Views.Plots;

public sealed partial class PlotsView : IAsyncDisposable
{
    private readonly BrowserScript _brushScript = new("./js/brush.js", "start");
    private ElementReference _host;

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    /// <summary>
    /// Zooms to the dragged range and lists its log entries. Both bounds are fractions, from 0 to 1, of the displayed
    /// range.
    /// </summary>
    [JSInvokable]
    public void OnBrushed(double from, double until)
    {
        var length = _rangeEnd - _rangeStart;
        var (low, high) = (_rangeStart + (int)Math.Floor(length * Math.Clamp(from, 0, 1)), _rangeStart + (int)Math.Ceiling(length * Math.Clamp(until, 0, 1)));
        (_rangeStart, _rangeEnd, _isLogVisible) = (low, Math.Max(high, low + 1), true);
        UpdatePlots();
        StateHasChanged();
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _brushScript.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        // The host element exists only once there is data to plot, and is never removed afterward.
        if (!_plots.IsEmpty && !Context.IsOnStage)
        {
            await _brushScript.EnsureStartedAsync(Browser, () => [_host, _brushScript.CreateCallbackTarget(this)]);
        }
    }
}
