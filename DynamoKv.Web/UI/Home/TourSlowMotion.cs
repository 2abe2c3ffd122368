using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Home;

/// <summary>Slows the simulation during a request of the tour, so that the user can follow each message.</summary>
internal sealed class TourSlowMotion(DisplayedRun run, PlaybackController playback, HomeRunSelector defaultRun)
{
    private const double MessageSpeed = 0.1;

    /// <summary>The playback speed while no message is in flight, as when waiting for a crashed node.</summary>
    private const double IdleSpeed = 1;

    private static readonly TimeSpan IdleThreshold = TimeSpan.FromMilliseconds(150);

    private double _originalSpeed;
    private double _appliedSpeed;
    private Instant _lastMessageAt;
    private bool _isActive;

    private bool IsSpeedOverridden => run.Session.Current.Playback.Speed != _appliedSpeed;

    /// <summary>Runs an operation in slow motion, unless other users may be watching the same run.</summary>
    public async Task<T> RunAsync<T>(Func<Task<T>> operation)
    {
        var speed = run.State.Speed;
        var slowsDown = playback.CanSetSpeed && speed > MessageSpeed && (!run.IsShared || !defaultRun.IsMultiUser);
        if (slowsDown)
        {
            (_isActive, _lastMessageAt, _originalSpeed, _appliedSpeed) = (true, run.State.Now, speed, MessageSpeed);
            playback.SetSpeed(MessageSpeed);
        }

        try
        {
            return await operation();
        }
        finally
        {
            // The run outlives the page, so the speed is also restored if the user leaves during the operation.
            _isActive = false;
            if (slowsDown && !IsSpeedOverridden)
            {
                playback.SetSpeed(speed);
            }
        }
    }

    /// <summary>
    /// Speeds up playback while the operation has no messages in flight, and slows it down again when a message is
    /// sent.
    /// </summary>
    public void Update(OperationId? operation)
    {
        if (!_isActive || IsSpeedOverridden)
        {
            return;
        }

        if (run.State.Snapshot.InFlight.Values.Any(message => message.Message.About == operation))
        {
            _lastMessageAt = run.State.Now;
        }

        var speed = run.State.Now - _lastMessageAt > IdleThreshold ? Math.Min(_originalSpeed, IdleSpeed) : MessageSpeed;
        if (_appliedSpeed != speed)
        {
            playback.SetSpeed(_appliedSpeed = speed);
        }
    }
}
