using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Compares JSON documents value by value.</summary>
internal static class JsonDifferences
{
    /// <summary>
    /// Returns the paths at which a document differs from two serializations of one object, where those two agree.
    /// Values on which they disagree, such as an age, change by themselves.
    /// </summary>
    /// <param name="type">If given, the members that it ignores when reading are not compared.</param>
    public static IEnumerable<string> Find(
        JsonElement first, JsonElement second, JsonElement other, JsonTypeInfo? type = null)
    {
        var (firsts, seconds, others) = (Flatten(first, type), Flatten(second, type), Flatten(other, type));
        return firsts.Keys.Union(others.Keys)
            .Where(path => Agree(firsts, seconds, path) && !Agree(firsts, others, path));
    }

    /// <summary>Returns every value of a document by its path, including the objects and arrays.</summary>
    public static Dictionary<string, JsonElement> Flatten(JsonElement root, JsonTypeInfo? type = null)
    {
        var values = new Dictionary<string, JsonElement>();
        Add("$", root, type);
        return values;

        void Add(string path, JsonElement value, JsonTypeInfo? contract)
        {
            values[path] = value;
            var elements = value.ValueKind == JsonValueKind.Array ? value.EnumerateArray().Index() : [];
            foreach (var (index, element) in elements)
            {
                Add($"{path}[{index}]", element, JsonContracts.FindElementType(contract));
            }

            foreach (var member in value.ValueKind == JsonValueKind.Object ? value.EnumerateObject().ToList() : [])
            {
                var (property, memberType) = JsonContracts.FindMember(contract, value, member.Name);
                if (!PublicDataContract.IsIgnored(property?.AttributeProvider, JsonIgnoreCondition.WhenReading))
                {
                    Add($"{path}.{member.Name}", member.Value, memberType);
                }
            }
        }
    }

    private static bool Agree(Dictionary<string, JsonElement> left, Dictionary<string, JsonElement> right, string path)
    {
        var (one, other) = (left.GetValueOrDefault(path), right.GetValueOrDefault(path));
        var isScalar = one.ValueKind is JsonValueKind.String or JsonValueKind.Number;
        return one.ValueKind == other.ValueKind && (!isScalar || JsonElement.DeepEquals(one, other));
    }
}
