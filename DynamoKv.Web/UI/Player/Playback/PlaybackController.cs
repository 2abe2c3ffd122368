using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Player.Playback;

/// <summary>Plays, pauses and seeks in the displayed run, and updates the URL after each move.</summary>
internal sealed class PlaybackController(DisplayedRun run, PageUrl url, PageTaskRunner tasks)
{
    public bool CanSetSpeed => run.Session.Controls is null ? !run.State.IsLive : run.Session.Restrictions.SpeedDisabledReason is null;

    /// <summary>Why stepping is disabled, or null. Stepping past the last event advances the simulation.</summary>
    public string? StepDisabledReason =>
        run.Session.Controls is not null && run.State.IsAtHead ? run.Session.Restrictions.SpeedDisabledReason : null;

    public void TogglePlayback() => Move(run.Viewer.TogglePlayback);

    public void StepForward() => tasks.Try(() => Move(run.Viewer.StepForward));

    public void StepBack() => Move(run.Viewer.StepBack);

    public void Seek(long eventNumber) => Move(() => run.Viewer.Seek(eventNumber));

    public void JumpToLatest() => Move(run.Viewer.JumpToHead);

    public void SetSpeed(double speed) => tasks.Try(() =>
    {
        if (run.Session.Controls is { } controls && run.Viewer.Origin is null)
        {
            controls.SetSpeed(speed);
        }
        else
        {
            run.Viewer.SetReplaySpeed(speed);
        }
    });

    private void Move(Action move)
    {
        move();
        url.Sync();
    }
}
