using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;
using MudBlazor;

namespace DynamoKv.Web.UI.Experiments.Hunting;

/// <summary>Hunts for a failure in a scenario and presents the result. Closing the dialog stops the hunt.</summary>
public sealed partial class HuntDialog : IDisposable
{
    private const int FirstRunsOnServer = 200;
    private const int FirstRunsInBrowser = 40;
    private const int LongerSearchFactor = 10;

    private readonly ComponentLifetime _lifetime = new();
    private CancellationTokenSource? _search;
    private LabHuntSetup? _setup;
    private Assertion? _guarantee;
    private Stage _stage;
    private Stage? _focusedStage;
    private ElementReference _heading;
    private HuntProgress? _progress;
    private PageHuntResult? _result;
    private string? _problem;
    private long _totalRuns;
    private bool _isQueued;
    private bool _isOpening;

    private enum Stage
    {
        Choosing,
        Running,
        Finished,
    }

    [Parameter, EditorRequired] public ScenarioFile Scenario { get; set; } = null!;

    /// <summary>True to offer a guarantee and a workload if the scenario has none.</summary>
    [Parameter] public bool IsInLab { get; set; }

    [CascadingParameter] private IMudDialogInstance Dialog { get; set; } = null!;
    [Inject] private PageHuntRunner Runner { get; set; } = null!;
    [Inject] private FailureOpener Opener { get; set; } = null!;
    [Inject] private HostingMode Hosting { get; set; } = null!;
    [Inject] private IJSRuntime Browser { get; set; } = null!;

    private HuntFailure? Failure => _result?.Hunt.Minimal;

    private bool HasChoices => _setup is { Guarantees.Count: > 0 };

    private string Heading => _stage switch
    {
        Stage.Choosing => HuntText.ChooseGuarantee,
        Stage.Running => HuntText.Running,
        _ when Failure is not null => HuntText.Found,
        _ when _result is not null && HuntSummary.HasCheckedAnything(_result.Hunt.Coverage) => HuntText.NotFound,
        _ => HuntText.NotSearched,
    };

    private string PhaseText => _progress?.Phase switch
    {
        HuntPhase.Shrinking => HuntText.Shrinking,
        HuntPhase.TryingRemedies => HuntText.TryingRemedies,
        null when _isQueued => HuntText.Queued,
        _ => HuntText.Searching,
    };

    private string? FractionText => _progress?.Fraction is { } done ? TextTemplate.Format("{0:0.###}", done) : null;

    private string? CountText => _progress is { Runs: > 0, Elapsed.TotalSeconds: > 0 and var seconds } now
        ? TextTemplate.Format(HuntText.Count, now.Runs, now.Runs / seconds, now.Detail)
        : null;

    /// <inheritdoc/>
    public void Dispose()
    {
        _lifetime.Cancel();
        _lifetime.Dispose();
        _search?.Dispose();
    }

    /// <inheritdoc/>
    protected override Task OnInitializedAsync()
    {
        _setup = IsInLab ? new LabHuntSetup(Scenario) : null;
        _guarantee = _setup is { OffersAnyHarm: false, Guarantees: [var first, ..] } ? first : null;
        return HasChoices ? Task.CompletedTask : SearchAsync();
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_focusedStage != _stage && _heading.Context is not null)
        {
            _focusedStage = _stage;
            await SafeJsInterop.TryInvokeAsync(() => _heading.FocusAsync());
        }
    }

    private async Task SearchAsync()
    {
        if (_stage == Stage.Running)
        {
            return;
        }

        var file = _setup?.CreateScenario(_guarantee) ?? Scenario;
        var runs = Hosting.HasServer ? FirstRunsOnServer : FirstRunsInBrowser;

        // A longer search uses another seed, so that it does not repeat the runs that have already passed.
        var options = new HuntOptions
        {
            Runs = _result is null ? runs : runs * LongerSearchFactor,
            Seed = unchecked(file.Seed + (ulong)_totalRuns),
        };
        (_stage, _progress, _problem, _isQueued) = (Stage.Running, null, null, Runner.MustWait);
        _search?.Dispose();
        _search = CancellationTokenSource.CreateLinkedTokenSource(_lifetime.Token);
        try
        {
            _result = await Runner.RunAsync(file, options, ShowProgress, _search.Token);
            _totalRuns += _result.Hunt.Coverage.Runs;
        }
        catch (OperationCanceledException)
        {
            _problem = HuntText.StoppedEarly;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // Random faults can also break the simulator, which must not close the page and lose the user's draft.
            _problem = exception.Message;
        }

        _stage = Stage.Finished;
    }

    private void ShowProgress(HuntProgress progress) => _ = InvokeAsync(() =>
    {
        _progress = progress;
        StateHasChanged();
    });

    private void Cancel() => _search?.Cancel();

    private void Close() => Dialog.Cancel();

    private void ChooseAgain() => (_stage, _result, _problem, _totalRuns) = (Stage.Choosing, null, null, 0);

    private void Edit()
    {
        Opener.OpenInEditor(Failure!);
        Dialog.Close();
    }

    private async Task OpenAsync()
    {
        if (_isOpening)
        {
            return;
        }

        _isOpening = true;
        try
        {
            _problem = await UserFacingErrors.CaptureAsync(() => Opener.OpenInLabAsync(_result!, _lifetime.Token));
        }
        finally
        {
            _isOpening = false;
        }

        if (_problem is null)
        {
            Dialog.Close();
        }
    }

    private Task DownloadAsync() =>
        Browser.DownloadTextAsync("minimal.yaml", SchemaComment.AddForDownload(ScenarioWriter.Write(Failure!.Scenario)));
}
