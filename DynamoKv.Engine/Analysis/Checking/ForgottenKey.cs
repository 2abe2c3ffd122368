namespace DynamoKv.Engine.Checking;

/// <summary>A key with versions that only removed nodes held when a run's faults ended.</summary>
/// <remarks>The run then revives those nodes, and they hand the versions back. A lost machine would not.</remarks>
/// <param name="Lost">The versions that no remaining node held.</param>
/// <param name="Remaining">The versions that the remaining nodes held, which the lost ones may have replaced since.</param>
internal sealed record ForgottenKey(ImmutableHashSet<Dot> Lost, ImmutableArray<Sibling> Remaining)
{
    public static Dictionary<Key, ForgottenKey> Find(IEnumerable<DiskState> removed, IEnumerable<DiskState> remaining)
    {
        var held = ListVersions(remaining);
        return (from versions in ListVersions(removed)
                let lost = versions.Select(one => one.Dot).Except(held[versions.Key].Select(one => one.Dot)).ToImmutableHashSet()
                where !lost.IsEmpty
                select (versions.Key, new ForgottenKey(lost, [.. held[versions.Key]]))).ToDictionary();
    }

    /// <summary>Returns the final versions as they would be without the removed nodes.</summary>
    public IEnumerable<Sibling> Correct(IEnumerable<Sibling> final) =>
        final.Where(version => !Lost.Contains(version.Dot)).Concat(Remaining);

    private static ILookup<Key, Sibling> ListVersions(IEnumerable<DiskState> disks) => disks
        .SelectMany(disk => disk.Rows.Concat(disk.Hints.Select(hint => KeyValuePair.Create(hint.Key, hint.Versions))))
        .SelectMany(row => row.Value.Siblings, (row, version) => (row.Key, Version: version))
        .ToLookup(one => one.Key, one => one.Version);
}
