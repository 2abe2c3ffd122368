using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Comparisons;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Interop;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>Compares two runs' metrics, verdicts, plots and messages, and shows where they diverge.</summary>
public sealed partial class RunComparisonView : IDisposable
{
    private const int SliderMax = 1_000;
    private static readonly TimeSpan DivergenceMargin = TimeSpan.FromMilliseconds(100);

    private readonly ComponentLifetime _lifetime = new();
    private SessionComparison? _comparison;
    private RunLabels _labels = new("", "");
    private (IClusterSession First, IClusterSession Second)? _selectedRuns;
    private Instant _flowEndTime;
    private bool _isComparing;
    private int _refreshCount;
    private ElementReference _rootElement;

    /// <summary>The name of the first run, or null for the main run.</summary>
    [Parameter]
    public string? First { get; set; }

    /// <summary>The name of the second run, or null for the newest run that the user may read.</summary>
    [Parameter]
    public string? Second { get; set; }

    [Inject]
    private AuthorizedRunRegistry Registry { get; set; } = null!;

    [Inject]
    private LessonAccess Access { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private string FirstRunName => First ?? RunBar.MainName;

    // PageGate checks only the names in the address.
    private string SecondRunName =>
        Second ?? Registry.All.Last(run => Access.GetRunDenialReason(run.Name) is null).Name;

    private string? MissingRunName => Registry.Find(FirstRunName) is null ? FirstRunName : Registry.Find(SecondRunName) is null ? SecondRunName : null;

    private bool HasRealRun => new[] { FirstRunName, SecondRunName }
        .Any(name => Registry.Find(name) is { } run && RecordedSession.FindRecording(run) is not null);

    private (string Label, string Name, Action<string?> Set)[] RunSelectors =>
    [
        (CompareText.First, FirstRunName, name => NavigateToComparison(name ?? FirstRunName, SecondRunName)),
        (CompareText.Second, SecondRunName, name => NavigateToComparison(FirstRunName, name ?? SecondRunName)),
    ];

    private IReadOnlyList<RunComparisonSide> ComparedRuns => _comparison is { } compared ? compared.Sides : [];

    private Instant LatestTime => ComparedRuns.Max(side => side.Session.Now);

    private int SliderValue =>
        LatestTime > Instant.Zero ? (int)Math.Round(SliderMax * (_flowEndTime.SinceStart / LatestTime.SinceStart)) : 0;

    /// <inheritdoc/>
    public void Dispose()
    {
        _lifetime.Cancel();
        _lifetime.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task OnParametersSetAsync()
    {
        if (MissingRunName is null && FirstRunName != SecondRunName && GetSelectedRuns() is var pair && _selectedRuns != pair)
        {
            _selectedRuns = pair;
            await CompareAsync();
        }
    }

    private (IClusterSession First, IClusterSession Second) GetSelectedRuns() => (Registry.Find(FirstRunName)!, Registry.Find(SecondRunName)!);

    public ValueTask FocusAsync() => SafeJsInterop.TryInvokeAsync(() => _rootElement.FocusAsync());

    /// <summary>Compares the runs in their current state, without blocking the page on long logs.</summary>
    public async Task CompareAsync()
    {
        _refreshCount++;
        if (MissingRunName is not null || _isComparing || HasRealRun)
        {
            return;
        }

        var (first, second) = GetSelectedRuns();
        (_selectedRuns, _comparison, _isComparing) = ((first, second), null, true);
        StateHasChanged();
        try
        {
            _comparison = await SessionComparison.CompareAsync(first, second, _lifetime.Token);
            _labels = RunLabels.Of(first, second);
            _flowEndTime = GetInitialFlowTime(_comparison);
        }
        finally
        {
            _isComparing = false;
            StateHasChanged();
        }

        if (_selectedRuns is { } wanted && wanted != (first, second))
        {
            await CompareAsync(); // The user selected other runs during the comparison.
        }
    }

    // Start where the runs diverge. To avoid an empty diagram, start no earlier than the first completed client
    // operation in each run.
    private Instant GetInitialFlowTime(SessionComparison compared)
    {
        Instant[] moments =
        [
            .. compared.Sides.Select(side => side.History.Rows.Select(row => row.Returned).OfType<Instant>().DefaultIfEmpty(Instant.Zero).Min()),
            GetDivergenceTime(compared) is { } divergedAt ? divergedAt + DivergenceMargin : LatestTime,
        ];
        return moments.Max() is var wanted && wanted < LatestTime ? wanted : LatestTime;
    }

    private static Instant? GetDivergenceTime(SessionComparison compared) => compared.Result switch
    {
        { Left: { } left, Right: { } right } => left.At < right.At ? right.At : left.At,
        { Left: { } left } => left.At,
        { Right: { } right } => right.At,
        _ => null,
    };

    private string GetLabel(RunComparisonSide side) =>
        ReferenceEquals(side, _comparison?.First) ? _labels.First : _labels.Second;

    private string GetFullName(RunComparisonSide side) => RunLabels.AddName(side.Session, GetLabel(side));

    private void OnSliderChanged(ChangeEventArgs change) =>
        _flowEndTime = Instant.After(LatestTime.SinceStart * (int.Parse((string)change.Value!, CultureInfo.InvariantCulture) / (double)SliderMax));

    public static string BuildUrl(string first, string second) =>
        TextTemplate.Format("compare?a={0}&b={1}", Uri.EscapeDataString(first), Uri.EscapeDataString(second));

    private void NavigateToComparison(string first, string second) =>
        Navigation.NavigateTo(BuildUrl(first, second), replace: true);

    internal static string BuildOperationUrl(IRunInfo run, HistoryRow row) => TextTemplate.Format(
        "lab/{0}?e={1}&v=flow&k={2}", Uri.EscapeDataString(run.Name), row.EndLine > 0 ? row.EndLine : row.BeginLine, Uri.EscapeDataString(row.Key.Text));

    private static string FormatRunSummary(RunComparisonSide side) => TextTemplate.Format(
        CompareText.RunSummary, side.Session.Title, side.Session.Seed?.ToString(CultureInfo.InvariantCulture) ?? "–", TextTemplate.FormatTime(side.Session.Now), side.LastAnalyzedEvent);

    private static string FormatDivergence(SessionComparison compared) => compared.Result switch
    {
        { PartAt: 1 } => CompareText.DivergeAtStart,
        { PartAt: { } number } => TextTemplate.Format(CompareText.DivergeAt, number - 1, number),
        { IsCut: true } => TextTemplate.Format(CompareText.SameTruncated, compared.Result.SharedEvents),
        { Left: not null } => FormatLongerRun(compared, compared.First),
        { Right: not null } => FormatLongerRun(compared, compared.Second),
        _ => TextTemplate.Format(CompareText.SameSoFar, compared.Result.SharedEvents),
    };

    private static string FormatLongerRun(SessionComparison compared, RunComparisonSide side) => TextTemplate.Format(
        "{0} {1}", TextTemplate.Format(CompareText.SameSoFar, compared.Result.SharedEvents), TextTemplate.Format(CompareText.Longer, side.Session.Name));

    private static string FormatVerdict(RunComparisonSide side, string id, string kind) => side.Verdicts.FirstOrDefault(verdict => verdict.Id == id && verdict.Kind == kind) switch
    {
        null => CompareText.NotChecked,
        { Outcome: VerdictOutcome.Pass } verdict => TextTemplate.Format("✓ {0}: {1}", CompareText.Pass, verdict.Sentence),
        { Outcome: VerdictOutcome.Fail } verdict => TextTemplate.Format("✗ {0}: {1}", CompareText.Fail, verdict.Sentence),
        var verdict => TextTemplate.Format("? {0}: {1}", CompareText.VerdictUnknown, verdict.Sentence),
    };
}
