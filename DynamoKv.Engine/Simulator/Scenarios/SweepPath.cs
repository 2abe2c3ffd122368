using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios;

/// <summary>
/// Sets a scenario field by its dotted path, such as "faults.ahead.clock.offset". List items are addressed by ID, or by
/// one-based position if they have no ID.
/// </summary>
internal static class SweepPath
{
    private const string IdField = "id";

    /// <summary>Returns the scenario with the field replaced, or an error if the path is invalid.</summary>
    public static ConversionResult<TextNode.Mapping> Set(TextNode.Mapping root, string path, TextNode value)
    {
        if (path.Split('.').Any(string.IsNullOrWhiteSpace))
        {
            return ConversionResult<TextNode.Mapping>.Failure("Specify the full path of the field, such as cluster.quorum.r.");
        }

        var (changed, problem) = SetIn(root, "", path, value);
        return new ConversionResult<TextNode.Mapping>((TextNode.Mapping?)changed, problem);
    }

    /// <summary>Returns the value at a path through mappings, or null if there is none.</summary>
    public static TextNode? Find(TextNode? node, string path) => path.Split('.', StringSplitOptions.RemoveEmptyEntries)
        .Aggregate(node, (parent, name) => (parent as TextNode.Mapping)?.Find(name));

    /// <summary>Returns true if two paths name the same field, or if one field contains the other.</summary>
    public static bool Overlaps(string path, string other) =>
        StartsWithSegment(path, other) || StartsWithSegment(other, path);

    /// <summary>Applies the changes in order. An error names the invalid path.</summary>
    public static ConversionResult<TextNode.Mapping> SetAll(
        TextNode.Mapping root, IEnumerable<(string Path, TextNode Value)> changes)
    {
        foreach (var (path, value) in changes)
        {
            var (changed, problem) = Set(root, path, value);
            if (changed is null)
            {
                return ConversionResult<TextNode.Mapping>.Failure($"Invalid path '{path}': {problem}");
            }

            root = changed;
        }

        return root;
    }

    private static ConversionResult<TextNode> Set(TextNode? node, string parentPath, string path, TextNode value) => node switch
    {
        null or TextNode.Scalar { Value: "on" or "" } => SetIn(new TextNode.Mapping(value.At, []), parentPath, path, value),
        TextNode.Mapping map => SetIn(map, parentPath, path, value),
        TextNode.Sequence list => SetIn(list, parentPath, path, value),
        _ => ConversionResult<TextNode>.Failure($"'{parentPath}' is set to {node.Kind}, so it has no field '{path}'. Sweep over '{parentPath}' itself instead."),
    };

    private static ConversionResult<TextNode> SetIn(TextNode.Mapping map, string parentPath, string path, TextNode value)
    {
        var (name, rest) = SplitFirstSegment(path, map.Entries.Select(entry => entry.Name.Value));
        var inner = rest.Length == 0 ? value : Set(map.Find(name), CombinePath(parentPath, name), rest, value);
        return inner.Error is null ? map.With(name, inner.Value!) : inner;
    }

    private static ConversionResult<TextNode> SetIn(TextNode.Sequence list, string parentPath, string path, TextNode value)
    {
        string[] names = [.. list.Items.Select((item, index) => (item as TextNode.Mapping)?.Find(IdField) is TextNode.Scalar id ? id.Value : $"{index + 1}")];
        var (name, rest) = SplitFirstSegment(path, names);
        var position = Array.IndexOf(names, name);
        if (position < 0)
        {
            return ConversionResult<TextNode>.Failure(names.Length == 0
                ? $"The list '{parentPath}' is empty, so it has no item to sweep over." : $"The list '{parentPath}' has no item '{name}'. {KeywordSuggestion.Format(name, names)}");
        }

        var inner = rest.Length == 0 ? value : Set(list.Items[position], CombinePath(parentPath, name), rest, value);
        return inner.Error is null ? list with { Items = list.Items.SetItem(position, inner.Value!) } : inner;
    }

    // User-chosen IDs can contain dots, so the longest matching name wins.
    private static (string Name, string Below) SplitFirstSegment(string path, IEnumerable<string> names)
    {
        var name = names.Where(name => StartsWithSegment(path, name)).MaxBy(name => name.Length) ?? path.Split('.')[0];
        return (name, path.Length == name.Length ? "" : path[(name.Length + 1)..]);
    }

    private static bool StartsWithSegment(string path, string name) =>
        path.StartsWith(name, StringComparison.OrdinalIgnoreCase) && (path.Length == name.Length || path[name.Length] == '.');

    private static string CombinePath(string parentPath, string name) => parentPath.Length == 0 ? name : $"{parentPath}.{name}";
}
