namespace DynamoKv.Engine.Hosting;

/// <summary>How long a node that is told to stop goes on with what others have forwarded to it, and its clients have asked (docs/adr/0059).</summary>
/// <param name="began">When it was told, by the monotonic clock.</param>
/// <param name="longest">After so long it stops, whatever is under way.</param>
/// <param name="isAnnounced">Whether peers are about to hear of it.</param>
internal sealed class NodeDrain(TimeSpan began, TimeSpan longest, bool isAnnounced)
{
    /// <summary>For the news to reach the peers, and what they have sent before to arrive.</summary>
    private static readonly TimeSpan Notice = TimeSpan.FromMilliseconds(250);

    private bool _isKnown = !isAnnounced;

    /// <summary>When <see cref="IsOver"/> has to be asked again, though nothing has happened.</summary>
    public TimeSpan NextLook => began + (_isKnown || longest < Notice ? longest : Notice);

    /// <param name="oldestInput">When the input came that has waited longest for the node; null: none waits.</param>
    public bool IsOver(TimeSpan now, TimeSpan? oldestInput, bool isBusy)
    {
        _isKnown |= (oldestInput ?? now) - began >= Notice;
        return now - began >= longest || (_isKnown && !isBusy);
    }
}
