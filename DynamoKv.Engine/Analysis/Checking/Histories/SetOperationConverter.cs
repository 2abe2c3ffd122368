namespace DynamoKv.Engine.Checking.Histories;

/// <summary>
/// Converts puts and gets of whole sets to operations on individual elements. A put adds the elements that no earlier
/// put contained, ignoring its own retries. A put that adds nothing is omitted.
/// </summary>
internal static class SetOperationConverter
{
    /// <summary>Converts the rows for set operations. Row i must correspond to operation i.</summary>
    public static IReadOnlyList<HistoryRow> ConvertRows(
        List<HistoryRow> rows, List<LoggedOperation> operations, Func<ReadOnlyMemory<byte>, IReadOnlyList<string>?>? elementsOf)
    {
        if (elementsOf is null)
        {
            return rows;
        }

        var knownElements = new Dictionary<Key, Dictionary<string, string?>>();
        List<HistoryRow> replaced = [];
        var number = rows.Count;
        for (var index = 0; index < rows.Count; index++)
        {
            if (index < operations.Count && operations[index].Request is ClientRequest.Put put && elementsOf(put.Content.Value) is { } elements)
            {
                replaced.AddRange(CreateAddRows(rows[index], FindNewElements(knownElements, rows[index], elements), ref number));
            }
            else if (index < operations.Count && operations[index].Response is ClientResponse.Read read)
            {
                replaced.Add(rows[index] with
                {
                    Seen = GetReadElements(read, elementsOf) ?? rows[index].Seen,
                    SetVersionCount = rows[index].LiveCount,
                });
            }
            else
            {
                replaced.Add(rows[index]);
            }
        }

        return replaced;
    }

    private static string[] FindNewElements(Dictionary<Key, Dictionary<string, string?>> knownElements, HistoryRow row, IReadOnlyList<string> elements)
    {
        if (!knownElements.TryGetValue(row.Key, out var before))
        {
            knownElements.Add(row.Key, before = new Dictionary<string, string?>(StringComparer.Ordinal));
        }

        return [.. elements.Where(element => before.TryAdd(element, row.Intent) || (row.Intent is { } intent && before[element] == intent))];
    }

    private static List<HistoryRow> CreateAddRows(HistoryRow row, string[] elements, ref int number)
    {
        List<HistoryRow> adds = [];
        foreach (var element in elements)
        {
            adds.Add(row with
            {
                Number = adds.Count == 0 ? row.Number : ++number,
                Kind = HistoryKind.Add,
                Written = new HistoryValue(element),
                OtherDots = [],
            });
        }

        return adds;
    }

    // Returns the elements of all siblings, or null if any value is not a set.
    private static ImmutableArray<HistoryValue>? GetReadElements(ClientResponse.Read read, Func<ReadOnlyMemory<byte>, IReadOnlyList<string>?> elementsOf)
    {
        var allElements = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var sibling in read.Versions.Siblings.Where(sibling => !sibling.IsTombstone))
        {
            if (elementsOf(sibling.Value) is not { } elements)
            {
                return null;
            }

            allElements.UnionWith(elements);
        }

        return [.. allElements.Select(element => new HistoryValue(element))];
    }
}
