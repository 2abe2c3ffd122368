namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>Encodes a set as space-separated elements in ordinal order. Siblings are merged by union.</summary>
internal static class ClientSet
{
    private const char Separator = ' ';

    /// <summary>Returns an encoded set's elements, in stored order.</summary>
    public static IReadOnlyList<string> ElementsOf(ReadOnlyMemory<byte> value) =>
        Encoding.UTF8.GetString(value.Span).Split(Separator, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns the union of all live siblings and the added element.</summary>
    public static WriteContent Merge(SiblingSet versions, string added)
    {
        ArgumentNullException.ThrowIfNull(versions);
        return MergeSiblings(versions.Siblings, added);
    }

    internal static WriteContent MergeSiblings(ImmutableArray<Sibling> siblings, string added)
    {
        var elements = new SortedSet<string>(StringComparer.Ordinal) { added };
        foreach (var sibling in siblings)
        {
            if (!sibling.IsTombstone)
            {
                elements.UnionWith(ElementsOf(sibling.Value));
            }
        }

        return WriteContent.Text(string.Join(Separator, elements));
    }
}
