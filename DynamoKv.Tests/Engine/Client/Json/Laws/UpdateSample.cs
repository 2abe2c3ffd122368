// Generates the inputs of the property test of updates, and checks their results.
using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Client.Json;

namespace DynamoKv.Tests.Client.Json.Laws;

/// <summary>Generates stored documents and changes for one type, and checks the laws of an update.</summary>
internal abstract class UpdateSample
{
    public abstract string Name { get; }

    /// <returns>Whether the update was stored, and the broken law, if any.</returns>
    public abstract (bool IsStored, string? Problem) Check(DeterministicRandom random, JsonSerializerOptions options);

    protected static TItem Pick<TItem>(DeterministicRandom random, TItem[] items) =>
        items[random.NextInt32(items.Length)];
}

/// <inheritdoc/>
/// <param name="properties">Each stored name, with values that fit its property.</param>
/// <param name="migrated">The paths whose stored values the type may migrate.</param>
/// <param name="changes">The changes, each with the path that it replaces.</param>
internal sealed class UpdateSample<T>(
    Dictionary<string, string[]> properties, string[] migrated, params (string Path, Action<T> Apply)[] changes)
    : UpdateSample
    where T : Titled
{
    private static readonly string[] Misfits = ["null", "10.5", "\"Refunded\"", "true", "[1]", """{"a":1.5}"""];

    private static readonly Dictionary<string, string[]> Common = new()
    {
        ["title"] = ["\"a\"", "\"\\u0062\""],
        ["extra"] = ["1e400", """{"deep":[1,null]}"""],
    };

    public override string Name => typeof(T).Name;

    /// <summary>The metadata that each document starts with.</summary>
    public string Header { get; init; } = "";

    /// <summary>True if the plain serializer cannot read the type with the default options, but the client can.</summary>
    public bool HasUnreadablePart { get; init; }

    public override (bool IsStored, string? Problem) Check(DeterministicRandom random, JsonSerializerOptions options)
    {
        var siblings = Enumerable.Range(0, random.NextBool(0.25) ? 2 : 1).Select(_ => Generate(random)).ToArray();
        var change = Pick(random, [("$.title", value => value.Title = "new"), ("none", _ => { }), .. changes]);
        var codec = new JsonValueCodec<T>(options);
        T? result = null;
        var stored = Try(() => codec.Update(
            [.. siblings.Select(BinaryData.FromString)], values => result = Apply(change.Apply, values[^1]), false)
            .ToString());
        var problem = stored is null
            ? CheckRefusal(siblings, change, options)
            : CheckReadable(siblings, options) ?? CheckReadBack(stored, result!, options)
                ?? CheckUnchanged(siblings, stored, change.Path);
        var input = $"{Name}, {change.Path} of {string.Join(" and ", siblings)} gave {stored ?? "an error"}";
        return (stored is not null, problem is null ? null : $"{problem}: {input}");
    }

    private string? CheckReadable(string[] siblings, JsonSerializerOptions options) => HasUnreadablePart
        || siblings.All(json => Try(() => JsonSerializer.Deserialize<T>(json, options)) is not null)
        ? null
        : "A value that does not fit was swallowed";

    // With the application's own options, the standard is what the plain serializer would read back.
    private static string? CheckReadBack(string stored, T result, JsonSerializerOptions options)
    {
        var codec = new JsonValueCodec<T>(options);
        var written = JsonSerializer.Serialize(result, options);
        var expected = DefaultConverters.AreIn(options) ? written : ReadBack(written);
        return expected is not null && ReadBack(stored) is { } actual
            && JsonElement.DeepEquals(JsonElement.Parse(expected), JsonElement.Parse(actual))
            ? null
            : "The result does not read back";

        string? ReadBack(string json) => Try(() => JsonSerializer.Serialize(codec.Read(new(json)), options));
    }

    // The merge function chooses the last sibling, but an equal value may have another sibling's spelling.
    private string? CheckUnchanged(string[] siblings, string stored, string replaced)
    {
        var (before, after) = (siblings.Select(GetScalars).ToList(), GetScalars(stored));
        return before[^1].Keys
            .Where(path => !migrated.Append(replaced).Any(prefix => path.StartsWith(prefix, StringComparison.Ordinal)))
            .Where(path => !before.Exists(sibling => HaveSameValue(sibling, after, path)))
            .Select(path => $"The stored value at {path} changed")
            .FirstOrDefault();
    }

    private string? CheckRefusal(string[] siblings, (string Path, Action<T> Apply) change, JsonSerializerOptions options)
    {
        return siblings.All(IsLossless) ? "The plain serializer loses nothing, but the update was refused" : null;

        bool IsLossless(string json) =>
            Try(() => Apply(change.Apply, JsonSerializer.Deserialize<T>(json, options)!)) is { } result
            && JsonSerializer.Serialize(result, options) is var plain
            && CheckReadBack(plain, result, options) is null && CheckUnchanged([json], plain, change.Path) is null
            && !DropsIneffectiveValue(json, plain, options);
    }

    // A migration moves a value. If the type ignores the value instead, dropping it is a loss.
    private static bool DropsIneffectiveValue(string json, string plain, JsonSerializerOptions options)
    {
        var read = Try(() => JsonSerializer.Serialize(JsonSerializer.Deserialize<T>(json, options), options));
        return GetScalars(json).Keys.Except(GetScalars(plain).Keys).Any(path => read == Try(() =>
            JsonSerializer.Serialize(JsonSerializer.Deserialize<T>(Remove(json, path), options), options)));
    }

    private static string Remove(string json, string path)
    {
        var root = JsonNode.Parse(json)!;
        var steps = path.Split(['.', '[', ']'], StringSplitOptions.RemoveEmptyEntries)[1..];
        var owner = steps[..^1].Aggregate(root, (node, step) => int.TryParse(step, out var index) ? node[index]! : node[step]!);
        (owner as JsonObject)?.Remove(steps[^1]);
        return root.ToJsonString();
    }

    private string Generate(DeterministicRandom random)
    {
        var space = Pick(random, ["", "", " ", "\n  "]);
        var members = properties.Concat(Common)
            .Where(property => random.NextBool(property.Key == "extra" ? 0.3 : 0.8))
            .Select(property => (Name: property.Key, Value: Pick(random, random.NextBool(0.08) ? Misfits : property.Value)))
            .ToList().OrderBy(_ => random.NextUInt64())
            .Select(member => $"\"{member.Name}\":{space}{member.Value.Replace(",", "," + space, StringComparison.Ordinal)}");
        return $"{{{space}{string.Join("," + space, members.Prepend(Header).Where(text => text.Length > 0))}}}";
    }

    private static Dictionary<string, JsonElement> GetScalars(string json) => JsonDifferences.Flatten(JsonElement.Parse(json))
        .Where(one => one.Value.ValueKind is not (JsonValueKind.Object or JsonValueKind.Array or JsonValueKind.Null))
        .ToDictionary();

    private static bool HaveSameValue(
        Dictionary<string, JsonElement> before, Dictionary<string, JsonElement> after, string path) =>
        before.TryGetValue(path, out var one) && after.TryGetValue(path, out var other)
        && JsonElement.DeepEquals(one, other);

    private static T Apply(Action<T> change, T value)
    {
        change(value);
        return value;
    }

    private static TResult? Try<TResult>(Func<TResult?> work)
        where TResult : class
    {
        TResult? result = null;
        return Record.Exception(() => result = work()) is null ? result : null;
    }
}
