using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Charts;

/// <summary>Stacks charts on one x-axis. The stack fills a parent that is a flex column with a fixed height.</summary>
public sealed partial class StackedCharts : IAsyncDisposable
{
    private const int MaxListedFaults = 4; // Keeps the list from pushing the charts out of view.

    private static readonly Extent InitialSize = new(640, 150);

    private readonly BrowserScript _script = new("./js/charts.js", "start");
    private readonly ChartCursor _cursor = new();
    private readonly HashSet<int> _openTables = [];
    private ElementReference _element;
    private string[] _faults = [];
    private ChartSheet? _sheet;
    private bool _isNarrow;

    [Parameter, EditorRequired]
    public IReadOnlyList<Plot> Plots { get; set; } = [];

    /// <summary>Replaces the title of the chart with the given index.</summary>
    [Parameter]
    public RenderFragment<int>? Heading { get; set; }

    /// <summary>Appears beside a chart, <c>--chart-aside</c> wide, or under it in a narrow window.</summary>
    [Parameter]
    public RenderFragment<int>? Aside { get; set; }

    /// <summary>Appears at the end of the cursor's card.</summary>
    [Parameter]
    public RenderFragment<ChartPoint>? Tooltip { get; set; }

    /// <summary>A range of the x-axis to outline in every chart, or null for none.</summary>
    [Parameter]
    public (double From, double Until)? Outline { get; set; }

    /// <summary>False if the page names the series and the faults itself.</summary>
    [Parameter]
    public bool ShowsLegend { get; set; } = true;

    /// <summary>Returns the hue class of a line that has a color of its own, such as a node's, or else null.</summary>
    [Parameter]
    public Func<Plot, PlotLine, string?>? HueOf { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    private bool RepeatsAxis => _isNarrow || Plots.Count > SharedAxis.MaxCharts;

    /// <summary>Downloads all charts as one picture, which has the same size in every window.</summary>
    /// <param name="format">"svg" or "png".</param>
    /// <param name="fileName">The name of the file. The extension is added if it is missing.</param>
    [JSInvokable]
    public async Task ExportAsync(string format, string fileName, string heading)
    {
        if (_cursor.Charts.IsEmpty)
        {
            return;
        }

        await StartScriptAsync();
        _sheet = new ChartSheet(_cursor.Charts, heading);
        StateHasChanged();
        await _script.InvokeVoidAsync("save", format, fileName);
        _sheet = null;
        StateHasChanged();
    }

    /// <summary>Called by the browser with the pointer's position in a plot area, and the area's size.</summary>
    [JSInvokable]
    public void PointAt(int chart, double x, double y, double width, double height, bool isClick) =>
        _cursor.PointAt(chart, new Point(x, y), new Extent(width, height), isClick);

    [JSInvokable]
    public void Leave() => _cursor.Leave();

    /// <summary>Moves the cursor, and returns the index of the chart that should have the focus.</summary>
    [JSInvokable]
    public int Press(string key)
    {
        _cursor.Press(key);
        return _cursor.ActiveChart;
    }

    [JSInvokable]
    public void SetNarrow(bool isNarrow)
    {
        _isNarrow = isNarrow;
        StateHasChanged();
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _script.DisposeAsync();

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (!Plots.SequenceEqual(_cursor.Charts.Select(chart => chart.Plot)))
        {
            _cursor.Show(ChartLayout.Of(Plots, HueOf));
            _faults = [.. _cursor.Charts.Take(1).SelectMany(chart => chart.X.DescribeFaults())];
        }
    }

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) =>
        firstRender ? StartScriptAsync() : Task.CompletedTask;

    private Task StartScriptAsync() =>
        _script.EnsureStartedAsync(Browser, () => [_element, _script.CreateCallbackTarget(this)]);

    private bool NeedsLegend(int index) =>
        ShowsLegend && (index == 0 || RepeatsAxis || !_cursor.Charts[index].HasSameSeries(_cursor.Charts[index - 1]));

    private void ToggleTable(int index) => _openTables.SymmetricExceptWith([index]);
}
