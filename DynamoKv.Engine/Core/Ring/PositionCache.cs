namespace DynamoKv.Engine.Ring;

/// <summary>
/// The positions of the keys seen last. Which keys share a slot differs from process to process; what it answers does
/// not.
/// </summary>
internal sealed class PositionCache
{
    private const int Slots = 16_384; // a power of two
    private const int Together = 4; // keys that share a place; what a processor reads at once

    private readonly (string? Text, int Hash, RingPosition Position)[] _known = new (string?, int, RingPosition)[Slots];
    private (string? Text, RingPosition Position) _last;
    private int _next;

    public RingPosition Of(Key key)
    {
        if (!ReferenceEquals(_last.Text, key.Text)) // one step asks again and again for one key
        {
            _last = (key.Text, Find(key));
        }

        return _last.Position;
    }

    /// <summary>The key that is asked for next lies here.</summary>
    public void Know(Key key, RingPosition position) => _last = (key.Text, position);

    private RingPosition Find(Key key)
    {
        var hash = key.GetHashCode();
        var place = _known.AsSpan(hash & (Slots - Together), Together);
        foreach (ref var known in place)
        {
            if (known.Hash == hash)
            {
                if (known.Text != key.Text)
                {
                    known = (key.Text, hash, RingPosition.OfKey(key));
                }

                return known.Position;
            }
        }

        // A text is kept when it comes again: among many keys few do, and the collector would move them all.
        place[_next++ & (Together - 1)] = (null, hash, default);
        return RingPosition.OfKey(key);
    }
}
