using System.Text.Json;

namespace DynamoKv.Client.Mergeable;

/// <summary>An immutable map from actors to positive numbers. A missing actor has the number 0.</summary>
internal sealed class ActorCounts
{
    private readonly ImmutableSortedDictionary<string, long> _counts;

    private ActorCounts(ImmutableSortedDictionary<string, long> counts) => _counts = counts;

    public static ActorCounts Empty { get; } =
        new(ImmutableSortedDictionary.Create<string, long>(StringComparer.Ordinal));

    public bool IsEmpty => _counts.IsEmpty;

    public Int128 Sum => _counts.Values.Aggregate(Int128.Zero, (sum, count) => sum + count);

    /// <summary>The size of the entries as JSON, without escapes. Each has two quotes, a colon and a comma.</summary>
    public int JsonLength =>
        _counts.Sum(entry => entry.Key.Length + entry.Value.ToString(CultureInfo.InvariantCulture).Length + 4);

    public long this[string actor] => _counts.GetValueOrDefault(actor);

    public static ActorCounts Read(JsonElement json) => json.EnumerateObject().Aggregate(
        Empty,
        (counts, entry) => counts.With(MergeableJson.CheckActor(entry.Name), MergeableJson.ReadNumber(entry.Value)));

    public ActorCounts With(string actor, long count) =>
        new(count == 0 ? _counts.Remove(actor) : _counts.SetItem(actor, count));

    /// <summary>Returns the greater number for each actor.</summary>
    public ActorCounts Max(ActorCounts other) =>
        new(_counts.SetItems(other._counts.Where(entry => entry.Value > this[entry.Key])));

    public ActorCounts Filter(Func<string, long, bool> keep) =>
        new(_counts.RemoveRange(_counts.Keys.Where(actor => !keep(actor, this[actor]))));

    public bool SharesActorWith(ActorCounts other) => other._counts.Keys.Any(_counts.ContainsKey);

    public bool Dominates(ActorCounts other) => other._counts.All(entry => entry.Value <= this[entry.Key]);

    public void Write(Utf8JsonWriter writer, string name)
    {
        writer.WriteStartObject(name);
        foreach (var (actor, count) in _counts)
        {
            MergeableJson.WriteNumber(writer, actor, count);
        }

        writer.WriteEndObject();
    }
}
