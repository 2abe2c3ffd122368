// How the loop of a node sleeps until something arrives or a timer is due.
namespace DynamoKv.Engine.Hosting;

public sealed partial class NodeHost
{
    private void Sleep(TimeSpan? nextTimer, TimeSpan? stopAt)
    {
        var wakeAt = nextTimer is { } timer && stopAt is { } stop ? (timer < stop ? timer : stop) : nextTimer ?? stopAt;
        if (MaySleepUntil(wakeAt))
        {
            _queue.Sleep();
        }
    }

    // Sees to it that the alarm comes by then. False: that time is here.
    private bool MaySleepUntil(TimeSpan? wakeAt)
    {
        if (wakeAt is not { } at)
        {
            return true;
        }

        _clock.Read();
        if (at > _clock.Elapsed && (!_isAlarmSet || at < _alarmAt))
        {
            SetAlarm(at);
        }

        return at > _clock.Elapsed; // time goes on while an alarm is set
    }

    // An alarm that comes too early costs less than to set it anew before every sleep. Timers count whole milliseconds and
    // drop the rest: asked for less than one, they would come at once, again and again until it is over.
    private void SetAlarm(TimeSpan at)
    {
        (_isAlarmSet, _alarmAt) = (true, at);
        _alarm.Change(TimeSpan.FromMilliseconds(Math.Ceiling((at - _clock.Elapsed).TotalMilliseconds)), Timeout.InfiniteTimeSpan);
        _clock.Read();
    }

    private void OnAlarm()
    {
        _isAlarmSet = false;
        _queue.Wake();
    }
}
