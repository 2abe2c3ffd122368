using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Tests.Released;

/// <summary>The names that a serializer both writes and reads for a type. A collection stands for its items.</summary>
internal sealed record JsonShape(Type Type, JsonSerializerOptions Options)
{
    /// <summary>Follows a path of names from a root. Returns null if one of the names does not exist.</summary>
    public static JsonShape? Find(Dictionary<string, JsonShape> roots, string path)
    {
        var names = path.Split('/');
        return names[1..].Aggregate(
            roots.GetValueOrDefault(names[0]), (shape, name) => shape?.ListMembers().GetValueOrDefault(name));
    }

    /// <summary>Returns a line for each reachable type, with its shortest path and its names.</summary>
    public static List<string> Describe(Dictionary<string, JsonShape> roots)
    {
        var queue = new Queue<(string Path, JsonShape Shape)>(roots.Select(root => (root.Key, root.Value)));
        var visited = new HashSet<JsonShape>();
        var lines = new Dictionary<(Type, string), string>();
        while (queue.TryDequeue(out var next))
        {
            var shape = next.Shape.Unwrap();
            if (!visited.Add(shape) || shape.ListMembers() is not { Count: > 0 } members)
            {
                continue;
            }

            var names = members.Keys.Order(StringComparer.Ordinal).ToList();
            lines.TryAdd((shape.Type, string.Join(' ', names)), string.Join(' ', [next.Path, .. names]));
            names.ForEach(name => queue.Enqueue(($"{next.Path}/{name}", members[name])));
        }

        return [.. lines.Values.Order(StringComparer.Ordinal)];
    }

    public static IEnumerable<Type> ListPrivateRecords(Type owner) => owner.GetNestedTypes(BindingFlags.NonPublic)
        .Where(type => !type.IsDefined(typeof(CompilerGeneratedAttribute))).OrderBy(type => type.MetadataToken);

    /// <summary>Returns the enum members, subtypes or properties, by their stored names.</summary>
    public Dictionary<string, JsonShape> ListMembers()
    {
        var type = Unwrap().Type;
        if (type.IsEnum)
        {
            return Enum.GetNames(type).ToDictionary(
                name => $"{name}={((Enum)Enum.Parse(type, name)).ToString("D")}",
                _ => new JsonShape(typeof(int), JsonSerializerOptions.Default));
        }

        var info = Options.GetTypeInfo(type);
        if (info.PolymorphismOptions is { } subtypes)
        {
            return subtypes.DerivedTypes.Where(subtype => subtype.DerivedType != type).ToDictionary(
                subtype => $"${subtype.TypeDiscriminator}", subtype => this with { Type = subtype.DerivedType });
        }

        var canCreate = info.CreateObject is not null || info.ConstructorAttributeProvider is not null;
        return info.Properties.Where(property => canCreate && IsWrittenAndRead(property))
            .ToDictionary(property => property.Name, property => this with { Type = property.PropertyType });
    }

    private static bool IsWrittenAndRead(JsonPropertyInfo property) =>
        property.Get is not null && (property.Set is not null || property.AssociatedParameter is not null);

    // A custom converter writes the first record that it declares.
    private JsonShape Unwrap()
    {
        var inner = Nullable.GetUnderlyingType(Type) ?? (Type == typeof(VectorClock) ? typeof(ClockEntry) : null);
        if (inner is null && Options.TryGetTypeInfo(Type, out var info))
        {
            var converter = info.Converter.GetType();
            inner = converter.Assembly == typeof(JsonSerializer).Assembly
                ? info.ElementType
                : ListPrivateRecords(converter).FirstOrDefault();
        }

        return inner is null ? this : (this with { Type = inner }).Unwrap();
    }
}
