namespace DynamoKv.Engine.Node.Rollback;

/// <summary>
/// Stores the versions that a <see cref="RollbackAudit"/> removes, in numbered metadata records, so that they move in
/// the same commit. A real host then exports them as a backup.
/// </summary>
internal sealed class SetAsideRows(IReplicaStore store)
{
    private int _pageCount;

    /// <exception cref="StoreFullException">The disk is full.</exception>
    public void Append(IEnumerable<KeyVersions> rows)
    {
        while (store.ReadMetadata(GetName(_pageCount)) is not null)
        {
            _pageCount++;
        }

        store.WriteMetadata(GetName(_pageCount), Encoding.ASCII.GetBytes(string.Join(' ', rows.Select(row =>
            $"{Convert.ToBase64String(Encoding.UTF8.GetBytes(row.Key.Text))}:{Convert.ToBase64String(row.Versions.Encode())}"))));
    }

    /// <summary>Returns the rows in the order in which they were set aside, which is key order within a scan.</summary>
    public IEnumerable<KeyVersions> Read()
    {
        for (var page = 0; store.ReadMetadata(GetName(page)) is { } bytes; page++)
        {
            foreach (var fields in Encoding.ASCII.GetString(bytes).Split(' ').Select(row => row.Split(':')))
            {
                yield return new KeyVersions(
                    Key.Of(Encoding.UTF8.GetString(Convert.FromBase64String(fields[0]))),
                    SiblingSet.Decode(Convert.FromBase64String(fields[1])));
            }
        }
    }

    /// <summary>Removes the last page first, so that a failure leaves no gap.</summary>
    public void Clear()
    {
        var count = Enumerable.Range(0, int.MaxValue).First(page => store.ReadMetadata(GetName(page)) is null);
        for (_pageCount = 0; count > 0; count--)
        {
            store.WriteMetadata(GetName(count - 1), null);
        }
    }

    private static string GetName(int page) => string.Create(CultureInfo.InvariantCulture, $"set-aside/{page}");
}
