using System.Numerics;

namespace DynamoKv.Web.Api;

/// <summary>
/// The newest lines of a batch by the hashes of their keys: a ring, in which each names the one before it in its bucket.
/// Two keys with one hash count as one, so that a line may wait without need, and never begins too soon.
/// </summary>
/// <param name="most">How far back lines are found.</param>
internal sealed class RecentLines(int most)
{
    private readonly long[] _newest = new long[BitOperations.RoundUpToPowerOf2((uint)most)]; // of each bucket, by its number
    private readonly (BatchStep? Step, int Hash, int Back)[] _ring = new (BatchStep?, int, int)[BitOperations.RoundUpToPowerOf2((uint)most)];
    private long _next = most + 1; // so that 0 is too far back

    /// <summary>Adds a line, and gives the last one of its key before it; null: there was none lately.</summary>
    public BatchStep? Add(Key key, BatchStep step)
    {
        var (hash, last) = (key.GetHashCode(), _ring.Length - 1);
        var first = (int)Math.Min(_next - _newest[hash & last], most + 1);
        var back = first;
        while (back <= most && _ring[(_next - back) & last] is var line && line.Hash != hash)
        {
            back += line.Back;
        }

        var before = back <= most ? _ring[(_next - back) & last].Step : null;
        _ring[_next & last] = (step, hash, first);
        _newest[hash & last] = _next++;
        return before;
    }
}
