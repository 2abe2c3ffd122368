using System.Text.Json;

namespace DynamoKv.Client.Json;

/// <summary>A stored scalar, or a stored value whose structure a converter hides.</summary>
/// <param name="Path">The value's location, without the positions of list elements.</param>
/// <param name="Baseline">The JSON that the type writes for the value.</param>
/// <param name="Hidden">The stored value in a standard spelling, or null if the baseline is that value.</param>
internal readonly record struct StoredLeaf(string Path, string Baseline, JsonElement? Hidden)
{
    /// <summary>Returns true if two leaves that read the same also store the same value.</summary>
    public bool StoresSameValueAs(StoredLeaf other) => Hidden is { } own && other.Hidden is { } others
        ? JsonElement.DeepEquals(own, others)
        : Hidden is null && other.Hidden is null;
}
