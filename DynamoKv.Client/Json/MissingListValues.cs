namespace DynamoKv.Client.Json;

/// <summary>The values of the list elements that an update edited or removed, grouped by how they read.</summary>
/// <remarks>A changed element can be the edited form of any of those elements, or it can be new.</remarks>
internal sealed class MissingListValues
{
    private readonly Dictionary<(string Path, string Baseline), LookAlikes> _groups = [];

    /// <param name="list">The list in any sibling.</param>
    /// <param name="siblings">The elements of the list in each sibling.</param>
    public MissingListValues(StoredPart list, List<StoredListElements> siblings)
    {
        foreach (var (position, element) in siblings.SelectMany(sibling => sibling.Missing))
        {
            foreach (var leaf in list.GetElement(element).GetLeaves())
            {
                _groups.TryAdd((leaf.Path, leaf.Baseline), new(leaf));
                _groups[(leaf.Path, leaf.Baseline)].Add(leaf, position);
            }
        }
    }

    /// <summary>Returns a stored value that may or may not belong to a changed element, or null.</summary>
    public StoredLeaf? FindUncertain(StoredPart element, int position) => element.GetLeaves()
        .Select(leaf => _groups.GetValueOrDefault((leaf.Path, leaf.Baseline)))
        .FirstOrDefault(group => group is not null && !group.IsCertainAt(position))?.Example;

    private sealed class LookAlikes(StoredLeaf first)
    {
        private readonly HashSet<int> _positions = [];
        private bool _differ;

        /// <summary>One of the values. It is a hidden one, if there is any.</summary>
        public StoredLeaf Example { get; private set; } = first;

        public void Add(StoredLeaf leaf, int position)
        {
            _positions.Add(position);
            _differ |= !leaf.StoresSameValueAs(Example);
            Example = Example.Hidden is null ? leaf : Example;
        }

        // An element keeps the value that was stored in its place. Anywhere else, it gets the baseline.
        public bool IsCertainAt(int position) =>
            _positions.Contains(position) ? _positions.Count == 1 || !_differ : Example.Hidden is null;
    }
}
