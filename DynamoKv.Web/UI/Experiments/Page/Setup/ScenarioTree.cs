using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>Reads and changes a scenario by the paths that a sweep uses, with values as YAML text.</summary>
internal sealed partial class ScenarioTree(ScenarioFile file)
{
    private const string SwitchSuffix = ".enabled";

    private readonly TextNode.Mapping _root = ScenarioWriter.WriteTree(file);

    /// <summary>Formats a value, with a constant distribution as a plain duration.</summary>
    public static string FormatValue(TextNode value) => ConstantRegex().Replace(YamlFlowFormatter.Format(value), "$1");

    /// <summary>Returns a field's value, or null if the field has its default.</summary>
    public string? Get(string path)
    {
        if (path.EndsWith(SwitchSuffix, StringComparison.Ordinal))
        {
            return Get(path[..^SwitchSuffix.Length]) switch { null => null, "off" => "false", _ => "true" };
        }

        return Find(_root, path) is { } value ? FormatValue(value) : null;
    }

    /// <summary>Returns the scenario with the fields changed, or the first error. An empty value removes a field.</summary>
    public (ScenarioFile? File, string? Error) Set(IEnumerable<(string Path, string Value)> changes)
    {
        var root = _root;
        try
        {
            foreach (var (path, value) in changes.Select(one => ToSwitch(one.Path, one.Value)))
            {
                var (changed, error) = value.Length == 0 ? Remove(root, path) : SweepPath.Set(root, path, YamlText.ParseValue(value));
                if (error is not null)
                {
                    return (null, error);
                }

                root = changed!;
            }
        }
        catch (TextException invalid)
        {
            return (null, invalid.Message);
        }

        var (result, problems) = ScenarioReader.Read(root);
        return (result, problems is [var problem, ..] ? FormErrorText.Format(problem.Reason, file) : null);
    }

    // A feature that is off is written as "off", which has no fields.
    private (string Path, string Value) ToSwitch(string path, string value) =>
        path.EndsWith(SwitchSuffix, StringComparison.Ordinal) && Get(path[..^SwitchSuffix.Length]) == "off"
            ? (path[..^SwitchSuffix.Length], $"{{ enabled: {value} }}")
            : (path, value);

    private static Engine.Scenarios.Shapes.ConversionResult<TextNode.Mapping> Remove(TextNode.Mapping root, string path)
    {
        var dot = path.LastIndexOf('.');
        return dot < 0 ? root.Without(path)
            : Find(root, path[..dot]) is TextNode.Mapping parent ? SweepPath.Set(root, path[..dot], parent.Without(path[(dot + 1)..]))
            : root;
    }

    private static TextNode? Find(TextNode? node, string path) => node switch
    {
        _ when path.Length == 0 => node,
        TextNode.Mapping map when path.Split('.', 2) is var parts => Find(map.Find(parts[0]), parts.ElementAtOrDefault(1) ?? ""),
        TextNode.Sequence list => list.Items.OfType<TextNode.Mapping>()
            .Select((item, index) => (Item: item, Id: (item.Find("id") as TextNode.Scalar)?.Value ?? $"{index + 1}"))
            .Where(one => $"{path}.".StartsWith($"{one.Id}.", StringComparison.Ordinal))
            .OrderByDescending(one => one.Id.Length)
            .Select(one => Find(one.Item, path[one.Id.Length..].TrimStart('.'))).FirstOrDefault(),
        _ => null,
    };

    [GeneratedRegex(@"^\{ dist: constant, value: (\S+) \}$")]
    private static partial Regex ConstantRegex();
}
