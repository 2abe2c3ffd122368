namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>
/// Handles keys whose markers overlap on the ring. The pointer hits only the topmost marker, so that marker must also
/// give access to the other keys.
/// </summary>
public static class OverlappingKeyMarkers
{
    /// <summary>The distance, in diagram units, below which a pointer cannot distinguish two markers.</summary>
    public const double HitDistance = 8;

    /// <summary>Returns the other keys whose markers overlap a key's marker, in layout order.</summary>
    public static ImmutableArray<Key> GetOverlappingKeys(RingLayout scene, Key key)
    {
        return scene.Keys.FirstOrDefault(mark => mark.Key == key) is { } pointed
            ? [.. scene.Keys.Where(mark => mark.Key != key && GetDistance(mark, pointed) < HitDistance).Select(mark => mark.Key)]
            : [];
    }

    /// <summary>Returns the key that a click selects. Repeated clicks cycle through the overlapping keys.</summary>
    public static Key GetNextSelection(RingLayout scene, Key key)
    {
        ImmutableArray<Key> candidates = [key, .. GetOverlappingKeys(scene, key)];
        var selectedIndex = scene.Keys.FirstOrDefault(mark => mark.IsSelected) is { } selected ? candidates.IndexOf(selected.Key) : -1;
        return candidates[(selectedIndex + 1) % candidates.Length];
    }

    /// <summary>Returns the distance between two keys along the ring, in diagram units.</summary>
    public static double GetDistance(KeyMark first, KeyMark second)
    {
        var turns = Math.Abs(RingGeometry.ToTurns(first.Position) - RingGeometry.ToTurns(second.Position));
        return Math.Min(turns, 1 - turns) * 2 * Math.PI * RingGeometry.BandRadius;
    }
}
