using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Cluster.Keys;

/// <summary>Reads the run, the page of keys and the selected key from the address.</summary>
public sealed partial class KeysPage
{
    private KeyAddress _address = new(RunRegistry.MainName);
    private string? _keyError;
    private bool _needsRunInUrl;

    /// <summary>The key from the route. Ignored, because only the raw URL preserves every character.</summary>
    [Parameter]
    public string? Named { get; set; }

    /// <summary>The run's name. By default, a key is in the main run, and the list shows the overview's run.</summary>
    [SupplyParameterFromQuery(Name = "run")]
    public string? Run { get; set; }

    /// <summary>The selected key, if it is not a valid path segment.</summary>
    [SupplyParameterFromQuery(Name = "key")]
    public string? KeyQuery { get; set; }

    [SupplyParameterFromQuery(Name = "prefix")]
    public string? PrefixQuery { get; set; }

    [SupplyParameterFromQuery(Name = "after")]
    public string? AfterQuery { get; set; }

    [SupplyParameterFromQuery(Name = "history")]
    public string? HistoryQuery { get; set; }

    [Inject]
    private PageRunTracker Runs { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private HomeRunSelector RunChoice { get; set; } = null!;

    [Inject]
    private BrowserUrlSync AddressBar { get; set; } = null!;

    private IClusterSession? Session => Runs.Find(_address.Run);

    private string Title => _address.Key is { } key ? TextTemplate.Format(KeyText.KeyTitle, key) : KeyText.Title;

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        var segments = Navigation.GetCurrentPath()[1..].Split('/', 2);
        if (!segments[0].Equals("keys", StringComparison.OrdinalIgnoreCase))
        {
            _needsRunInUrl = false;
            return; // When the user leaves, the query changes before the route does.
        }

        _keyError = null;
        var key = ParseKey(KeyQuery ?? Uri.UnescapeDataString(segments.ElementAtOrDefault(1) ?? ""));
        _needsRunInUrl = Run is null && key is null;
        _address = new KeyAddress(_needsRunInUrl ? RunChoice.SelectLastShown().Name : Run ?? RunRegistry.MainName)
        {
            Key = key,
            Prefix = ParseKey(PrefixQuery)?.Text ?? "",
            After = ParseKey(AfterQuery),
            ShowsHistory = HistoryQuery == "1",
        };
        if (Session is { } session)
        {
            Runs.RememberShown(session);
        }
    }

    /// <inheritdoc/>
    protected override void OnAfterRender(bool firstRender)
    {
        if (_needsRunInUrl && _keyError is null && Session is { Mode: not SessionMode.Live })
        {
            _needsRunInUrl = false;
            AddressBar.ReplaceUrl(_address.ToUrl()); // A reload then shows the same run.
        }
    }

    private static bool IsSimulated(IRunInfo run) =>
        run.Mode == SessionMode.Simulation && RecordedSession.FindRecording(run) is null;

    /// <summary>Returns null for empty text. For an invalid key, also records the error.</summary>
    private Key? ParseKey(string? text)
    {
        if (Key.TryCreate(text, out var key, out var error))
        {
            return key;
        }

        _keyError ??= string.IsNullOrEmpty(text) ? null : error;
        return null;
    }
}
