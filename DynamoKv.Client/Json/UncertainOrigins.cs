using System.Text.Json;

namespace DynamoKv.Client.Json;

/// <summary>Finds an updated value that could come from several stored values that read the same but differ.</summary>
/// <remarks>
/// <see cref="UnchangedJsonWriter"/> takes the first stored value that fits, which is right only if this check finds
/// nothing. An update that shows no difference in the JSON counts as no change.
/// </remarks>
internal static class UncertainOrigins
{
    /// <summary>Returns one of the stored values that the update cannot place, or null.</summary>
    /// <param name="versions">The stored parts that the changed part is written from, one per sibling.</param>
    public static StoredLeaf? Find(List<StoredPart> versions, JsonElement changed)
    {
        var isUntouched = versions is [{ WritesMigrated: false } only] && only.Value.IsBaseline(changed);
        if (isUntouched || versions.TrueForAll(version => version.Value.IsReproduced))
        {
            return null;
        }

        var containers = versions.FindAll(version => version.ObjectType is not null || version.ElementType is not null);
        var sameKind = containers.FindAll(version => version.Value.Baseline.ValueKind == changed.ValueKind);
        return (sameKind.Count > 0, changed.ValueKind) switch
        {
            (true, JsonValueKind.Object) => FindInObject(sameKind, changed),
            (true, _) => FindInList(sameKind, changed),
            _ => FindDifference(versions.Where(version => version.Value.IsBaseline(changed))),
        };
    }

    private static StoredLeaf? FindInObject(List<StoredPart> versions, JsonElement changed)
    {
        var type = JsonContracts.ResolveDerivedType(versions[0].Type!, changed);
        var stored = versions.FindAll(version => version.ObjectType == type).ConvertAll(one => one.GetMembers());
        return changed.EnumerateObject()
            .Select(member => Find(
                [.. stored.Select(one => one.GetValueOrDefault(member.Name)).OfType<StoredPart>()], member.Value))
            .FirstOrDefault(leaf => leaf is not null);
    }

    private static StoredLeaf? FindInList(List<StoredPart> versions, JsonElement changed)
    {
        var part = versions[0];
        var lists = versions.ConvertAll(one => new StoredListElements(part.ElementType!, one.Value.Stored, changed));
        var missing = new Lazy<MissingListValues>(() => new(part, lists));
        var checkedTexts = new HashSet<string>();
        var inGroups = lists.SelectMany(list => list.GetDisturbedLookAlikes())
            .Select(group => FindDifference(group.Select(part.GetElement)));
        return inGroups.Concat(changed.EnumerateArray().Select(FindInElement)).FirstOrDefault(leaf => leaf is not null);

        StoredLeaf? FindInElement(JsonElement element, int position)
        {
            var origins = StoredListElements.GetOrigins(lists, position).ConvertAll(part.GetElement);
            if (lists.Exists(list => list.HasUnchanged(position)))
            {
                return Find(origins, element);
            }

            // If the list now has more look-alikes than it stored, any of them can be the new one.
            var asNew = part.GetElement(new(element, element, element));
            var lookAlikes = lists.SelectMany(list => list.GetLookAlikes(position)).Select(part.GetElement);
            return Find(origins, element) ?? missing.Value.FindUncertain(asNew, position)
                ?? (checkedTexts.Add(element.GetRawText()) ? FindDifference(lookAlikes.Append(asNew)) : null);
        }
    }

    // Compares parts that read the same.
    private static StoredLeaf? FindDifference(IEnumerable<StoredPart> lookAlikes)
    {
        var parts = lookAlikes.DistinctBy(part => part.Value.Stored.GetRawText()).ToList();
        var leaves = parts.Count > 1 ? parts.ConvertAll(part => part.GetLeaves().ToList()) : [];
        return leaves.Skip(1).SelectMany(other => leaves[0].Zip(other))
            .Where(pair => !pair.First.StoresSameValueAs(pair.Second))
            .Select(pair => (StoredLeaf?)(pair.First.Hidden is null ? pair.Second : pair.First))
            .FirstOrDefault();
    }
}
