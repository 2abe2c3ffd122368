using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Shared.Interop;
using MudBlazor;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>Lists this server's runs and lets the user open, compare and delete them.</summary>
public sealed partial class RunsPage
{
    private const string StoredHeadingId = "stored-title";

    private readonly List<string> _selectedRuns = [];
    private readonly Dictionary<string, ElementReference> _headings = [];
    private IReadOnlyList<RunGroup> _tables = [];
    private IReadOnlyList<RunGroup> _lessons = [];
    private string? _groupToFocus; // Set when an action removes the focused button.
    private string? _busyMessage;
    private string? _errorMessage;
    private string? _recordingError;
    private double _progress;
    private CancellationTokenSource? _cancellation;
    private RunComparisonView? _comparisonView;
    private bool _shouldFocusComparison; // Set until a requested comparison has been rendered.

    /// <summary>The first run to compare, or null for the main run.</summary>
    [SupplyParameterFromQuery(Name = "a")]
    public string? First { get; set; }

    /// <summary>The second run to compare, or null for the newest run.</summary>
    [SupplyParameterFromQuery(Name = "b")]
    public string? Second { get; set; }

    [Inject]
    private AuthorizedRunRegistry Registry { get; set; } = null!;

    [Inject]
    private IVisitorAccessor Visitor { get; set; } = null!;

    [Inject]
    private PageRunTracker Runs { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private ISnackbar Snackbar { get; set; } = null!;

    [Inject]
    private RunTitles Titles { get; set; } = null!;

    private bool IsLive => Registry.Main.Mode == SessionMode.Live;

    private bool IsComparing =>
        Navigation.ToBaseRelativePath(Navigation.Uri).StartsWith("compare", StringComparison.Ordinal);

    private string? ChangeDeniedReason => Visitor.Current.GetDenialReason(AccessScope.Admin);

    /// <summary>Marks the buttons while a run opens. A disabled button would lose the focus.</summary>
    private string? BusyAttribute => _busyMessage is null ? null : "true";

    private string SelectionSummary => _selectedRuns.Count switch
    {
        0 => RunsText.ChooseTwo,
        1 => RunsText.ChooseOneMore,
        2 => RunsText.ChosenTwo,
        _ => RunsText.ChosenMore,
    };

    /// <inheritdoc/>
    protected override void OnInitialized() => LoadRuns();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_shouldFocusComparison && IsComparing && _comparisonView is { } comparison)
        {
            _shouldFocusComparison = false;
            await comparison.FocusAsync();
        }

        if (_groupToFocus is { } id)
        {
            _groupToFocus = null;
            var heading = _headings[_tables.Concat(_lessons).Any(group => group.Id == id) ? id : StoredHeadingId];
            await SafeJsInterop.TryInvokeAsync(() => heading.FocusAsync(preventScroll: true));
        }
    }

    private static string GetLabUrl(string run) => TextTemplate.Format("lab/{0}", Uri.EscapeDataString(run));

    private Task RefreshAsync()
    {
        LoadRuns();
        return IsComparing && _comparisonView is { } comparison ? comparison.CompareAsync() : Task.CompletedTask;
    }

    private void LoadRuns() => RunAndCaptureError(() =>
    {
        if (IsLive)
        {
            return;
        }

        var runs = ListRuns();
        var shownCounts = _tables.Concat(_lessons).ToDictionary(group => group.Id, group => group.Rows.Count);
        GroupRuns(runs);
        foreach (var table in _tables)
        {
            var minimum = table.Id == StoredHeadingId ? RunGroup.PageSize : table.Count;
            table.Show(Math.Max(minimum, shownCounts.GetValueOrDefault(table.Id)));
        }

        foreach (var lesson in _lessons.Where(lesson => shownCounts.GetValueOrDefault(lesson.Id) > 0))
        {
            lesson.Show(Math.Max(RunGroup.PageSize, shownCounts[lesson.Id]));
        }

        _selectedRuns.RemoveAll(name => runs.All(run => run.Name != name));
    });

    private RunListItem[] ListRuns()
    {
        var (open, stored) = (Registry.All, Registry.StoredRuns?.All ?? []);
        var closed = stored.Where(run => open.All(session => session.ArchiveStatus.ArchiveId != run.Id));
        RunListItem[] rows =
        [
            .. open.Select(session =>
                RunListItem.From(session, stored.FirstOrDefault(run => run.Id == session.ArchiveStatus.ArchiveId))),
            .. closed.Select(RunListItem.From),
        ];
        return ChangeDeniedReason is null
            ? rows
            : [.. rows.Select(row => row with { ChangeDeniedReason = GetChangeDeniedReason(row) })];
    }

    private string? GetChangeDeniedReason(RunListItem row) =>
        row.ArchiveId is { } id ? Registry.GetVisitorOf(id).GetDenialReason(AccessScope.Admin) : ChangeDeniedReason;

    private void GroupRuns(RunListItem[] runs)
    {
        var (lessons, lessonScenarios) = (new List<RunGroup>(), new HashSet<string>());
        foreach (var scenario in runs.GroupBy(run => run.Title))
        {
            if (Titles.FindLesson(scenario.Key) is { } title)
            {
                lessons.Add(new RunGroup($"lesson-{scenario.Key}", title, [.. scenario], Titles));
                lessonScenarios.Add(scenario.Key);
            }
        }

        var others = runs.Where(run => !lessonScenarios.Contains(run.Title)).ToArray();
        _lessons = lessons;
        _tables =
        [
            new RunGroup("open-title", RunsText.OpenTitle, [.. others.Where(run => run.IsOpen)], Titles),
            new RunGroup(StoredHeadingId, RunsText.StoredTitle, [.. others.Where(run => !run.IsOpen)], Titles),
        ];
    }

    private void ShowRows(RunGroup group, int count) => RunAndCaptureError(() => group.Show(count));

    private void ShowMore(RunGroup group)
    {
        ShowRows(group, group.Rows.Count + RunGroup.PageSize);
        _groupToFocus = group.Rows.Count < group.Count ? null : group.Id;
    }

    private void Cancel()
    {
        _cancellation?.Cancel();
        _groupToFocus = StoredHeadingId;
    }

    private void ToggleSelection(string name)
    {
        if (!_selectedRuns.Remove(name))
        {
            _selectedRuns.Add(name);
        }
    }

    private Task OpenRunAsync(RunListItem row) => RunWithProgressAsync(TextTemplate.Format(RunsText.Opening, row.Title), async () =>
    {
        var session = await GetOrOpenSessionAsync(row.Name);
        Snackbar.Add(session is RecordedSession ? session.Restrictions.SpeedDisabledReason ?? RunsText.Recorded : row.IsOpen ? RunsText.WasOpen : RunsText.Replayed, Severity.Info);
        Navigation.NavigateTo(GetLabUrl(session.Name));
    });

    private Task CompareAsync() => RunWithProgressAsync(RunsText.OpeningBoth, async () =>
    {
        var (first, second) = (await GetOrOpenSessionAsync(_selectedRuns[0]), await GetOrOpenSessionAsync(_selectedRuns[1]));
        _shouldFocusComparison = true;
        Navigation.NavigateTo(RunComparisonView.BuildUrl(first.Name, second.Name));
    });

    private async Task<IClusterSession> GetOrOpenSessionAsync(string name)
    {
        if (RunArchiveService.ParseRunId(name) is not { } id)
        {
            return Registry.Find(name) ?? throw new KeyNotFoundException(TextTemplate.Format(CompareText.NotFound, name));
        }

        var cancellation = _cancellation?.Token ?? CancellationToken.None;
        return await Task.Run(() => Runs.Open(() => Registry.Open(id, new ReplayMonitor(progress => _ = InvokeAsync(() => ShowProgress(progress)), cancellation))));
    }

    private void DeleteRun(RunListItem row, RunGroup group) => RunAndCaptureError(() =>
    {
        _groupToFocus = group.Id;
        var stored = row.ArchiveId;
        if (Registry.Find(row.Name) is { } session)
        {
            Runs.Close(row.Name);
            stored = session.ArchiveStatus.ArchiveId;
        }

        if (stored is { } id)
        {
            Registry.DeleteStored(id);
        }

        LoadRuns();
    });

    private async Task RunWithProgressAsync(string busyMessage, Func<Task> work)
    {
        if (_busyMessage is not null)
        {
            return;
        }

        using var cancellation = new CancellationTokenSource();
        (_errorMessage, _busyMessage, _progress, _cancellation) = (null, busyMessage, 0, cancellation);
        try
        {
            _errorMessage = await UserFacingErrors.CaptureAsync(work);
        }
        catch (OperationCanceledException)
        {
            Snackbar.Add(RunsText.Cancelled, Severity.Info);
        }
        finally
        {
            (_busyMessage, _cancellation) = (null, null);
        }
    }

    private void ShowProgress(double progress)
    {
        _progress = progress;
        StateHasChanged();
    }

    private void RunAndCaptureError(Action action) => _errorMessage = UserFacingErrors.Capture(action);
}
