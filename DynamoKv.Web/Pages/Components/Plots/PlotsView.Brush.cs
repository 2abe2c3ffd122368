// The part of the plots that lets a window be dragged; the two sliders do the same without dragging.
using DynamoKv.Web.Components.Interop;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Components.Plots;

public sealed partial class PlotsView : IAsyncDisposable
{
    private readonly BrowserScript _brush = new("./js/brush.js", "start");
    private ElementReference _host;

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    /// <summary>
    /// A part of the window on show was dragged over: it becomes the window, and its entries are listed.
    /// </summary>
    /// <param name="from">Where it begins, as a share (0..1) of the window on show.</param>
    /// <param name="until">Where it ends.</param>
    [JSInvokable]
    public void OnBrushed(double from, double until)
    {
        var length = _high - _low;
        var (low, high) = (_low + (int)Math.Floor(length * Math.Clamp(from, 0, 1)), _low + (int)Math.Ceiling(length * Math.Clamp(until, 0, 1)));
        (_low, _high, _isListed) = (low, Math.Max(high, low + 1), true);
        Draw();
        StateHasChanged();
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _brush.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        // The plots appear when there is something to plot, and stay.
        if (!_plots.IsEmpty)
        {
            await _brush.BeginAsync(Browser, () => [_host, _brush.Calling(this)]);
        }
    }
}
