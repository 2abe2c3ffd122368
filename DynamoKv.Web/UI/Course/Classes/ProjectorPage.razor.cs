using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Course.Classes;

/// <summary>The projector view of a class. Shows the presentation and prediction without scrolling.</summary>
public sealed partial class ProjectorPage
{
    private static readonly TimeSpan RevealDuration = TimeSpan.FromSeconds(45);

    private readonly BrowserScript _fitScript = new("./js/wall.js", "start");
    private (int Number, long At) _revealedPrediction;
    private bool _isRevealVisible;
    private FollowerViews? _followerViews;
    private ElementReference _rootElement, _predictionElement;
    private (string? RootId, string? Bet) _fittedElementIds;

    [Parameter]
    public string Code { get; set; } = string.Empty;

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    private ProjectorViewModel? ProjectorState => ClassSnapshot is { } now ? ProjectorViewModel.FromState(now) : null;

    private bool HasEnded => ProjectorState is { HasEnded: true } || (ClassroomCode.Parse(Code) is { } code && Classrooms.HasEnded(code));

    private string DisplayUrl => ClassAddress.Format(Navigation);

    private string JoinUrl => Navigation.ToAbsoluteUri($"class/{ClassSnapshot!.Code}").AbsoluteUri;

    /// <summary>True if other machines can reach this URL, so that a QR code is useful.</summary>
    private bool IsRemotelyReachable => !Navigation.ToAbsoluteUri("class").IsLoopback;

    /// <summary>True if only plots are shown. Plots have their own summary, so the latest caption is omitted.</summary>
    private static bool HasOnlyPlots(PresentationFrame frame) => ViewCatalog.Parse(frame.Cursor.Views) is [ViewKind.Plots];

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _fitScript.DisposeAsync();
    }

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (ClassroomCode.Parse(Code) is not { } code)
        {
            SetClassroom(null);
        }
        else if (Classroom?.Code != code)
        {
            SetClassroom(Classrooms.Find(code));
        }
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        await base.OnAfterRenderAsync(firstRender);
        // Use the rendered elements, which may lag behind the class state.
        (string? RootId, string? Bet) rendered = (_rootElement.Id, _predictionElement.Id);
        var showsSlide = ClassSnapshot?.Lecture is { IsHidden: false, HasOtherQuestion: false };
        if (!showsSlide && rendered.RootId is not null && rendered != _fittedElementIds)
        {
            _fittedElementIds = rendered;
            await _fitScript.EnsureStartedAsync(Browser, () => []);
            await _fitScript.InvokeVoidAsync("look", _rootElement);
        }
    }

    /// <summary>Returns true while a question that is not on the slide needs the space of the slide's text.</summary>
    private bool ShowsOtherQuestion(ProjectorViewModel state) =>
        ClassSnapshot?.Lecture is { HasOtherQuestion: true } && GetVisiblePrediction(state) is not null;

    private PredictionSummary? GetVisiblePrediction(ProjectorViewModel state)
    {
        if (state.Prediction is not { State: PredictionState.Revealed } prediction)
        {
            _isRevealVisible = false;
            return state.Prediction;
        }

        if (_revealedPrediction.Number != prediction.Number)
        {
            _revealedPrediction = (prediction.Number, Time.GetTimestamp());
        }

        _isRevealVisible = IsWithinRevealDuration;
        return _isRevealVisible ? prediction : null;
    }

    private bool IsWithinRevealDuration => Time.GetElapsedTime(_revealedPrediction.At) < RevealDuration;

    private protected override void OnTick()
    {
        if (_isRevealVisible && !IsWithinRevealDuration)
        {
            RequestRender();
        }
    }

    private protected override ValueTask UpdateAnimationsAsync(FollowerRunWindow window) =>
        !ShowsRun || _followerViews is null ? ValueTask.CompletedTask
            : _followerViews.UpdateAnimationsAsync(window);
}
