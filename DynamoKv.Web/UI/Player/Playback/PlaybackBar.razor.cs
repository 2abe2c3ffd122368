using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Player.Playback;

/// <summary>Controls the viewer's playback position and the run's speed.</summary>
public sealed partial class PlaybackBar
{
    [Parameter, EditorRequired]
    public ViewerState State { get; set; } = null!;

    [Parameter]
    public bool CanChangeSpeed { get; set; } = true;

    /// <summary>The reason that the speed cannot be changed, or null for the default message.</summary>
    [Parameter]
    public string? SpeedDisabledReason { get; set; }

    /// <summary>The reason that stepping forward is disabled, or null if it is enabled.</summary>
    [Parameter]
    public string? StepDisabledReason { get; set; }

    /// <summary>The ID of the play button, for a link that skips to it.</summary>
    [Parameter]
    public string? PlayButtonId { get; set; }

    /// <summary>Optional markers that are rendered above the seek bar.</summary>
    [Parameter]
    public RenderFragment? Marks { get; set; }

    [Parameter]
    public EventCallback OnTogglePlay { get; set; }

    [Parameter]
    public EventCallback OnStepBack { get; set; }

    [Parameter]
    public EventCallback OnStepForward { get; set; }

    [Parameter]
    public EventCallback OnJumpToLatest { get; set; }

    [Parameter]
    public EventCallback<long> OnSeek { get; set; }

    [Parameter]
    public EventCallback<double> OnSpeedChange { get; set; }

    private bool IsFollowingLatest => State.IsPlaying && State.IsAtHead;

    private string PlayButtonLabel => State.IsPlaying ? PlaybackText.Pause : PlaybackText.Play;

    private string StatusIcon => State switch
    {
        { IsAtHead: false } => "◄",
        { IsPlaying: false } => "‖",
        { IsHeadMoving: true } => "●",
        _ => "○",
    };

    private string StatusLabel => State switch
    {
        { IsAtHead: false } => PlaybackText.StatusPast,
        { IsPlaying: false } => PlaybackText.StatusPaused,
        { IsHeadMoving: true } => PlaybackText.StatusLive,
        _ => PlaybackText.StatusIdle,
    };

    private bool CanSlowDown => CanChangeSpeed && State.Speed > PlaybackSpeeds.Steps[0];

    private bool CanSpeedUp => CanChangeSpeed && State.Speed < PlaybackSpeeds.Steps[^1];

    private string SlowerTooltip => GetSpeedTooltip(CanSlowDown, PlaybackText.Slower, PlaybackText.Slowest);

    private string FasterTooltip => GetSpeedTooltip(CanSpeedUp, PlaybackText.Faster, PlaybackText.Fastest);

    private string GetSpeedTooltip(bool isPossible, string label, string reason) =>
        isPossible ? label : CanChangeSpeed ? reason : SpeedDisabledReason ?? PlaybackText.NoSpeed;

    private Task SeekAsync(ChangeEventArgs change) =>
        long.TryParse(change.Value as string, CultureInfo.InvariantCulture, out var number)
            ? OnSeek.InvokeAsync(number)
            : Task.CompletedTask;
}
