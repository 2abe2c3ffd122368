namespace DynamoKv.Web.UI.Shared.Drawings;

/// <summary>Tracks the occupied parts of a picture, so that boxes and labels never overlap.</summary>
internal sealed class FreeSpace(Extent size, params IEnumerable<Bounds> occupied)
{
    private readonly List<Bounds> _occupied = [.. occupied];

    public IReadOnlyList<Bounds> Occupied => _occupied;

    public bool IsFree(Bounds box) => box.IsInside(size) && !_occupied.Exists(box.Overlaps);

    public void Occupy(Bounds box) => _occupied.Add(box);

    /// <summary>Occupies the first candidate that is free and inside the picture. Returns null if none is.</summary>
    public Bounds? Take(params IEnumerable<Bounds> candidates)
    {
        foreach (var box in candidates.Where(IsFree))
        {
            _occupied.Add(box);
            return box;
        }

        return null;
    }
}
