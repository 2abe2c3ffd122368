using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Assignments;

/// <summary>Converts between the text of an assignment or a submission and its syntax tree.</summary>
internal static class HomeworkText
{
    private const string ItemsField = "items";

    /// <summary>Changes each item of a valid assignment. Returns YAML with one line per item and no comments.</summary>
    public static string RewriteItems(string assignment, Func<TextNode.Mapping, TextNode.Mapping> change)
    {
        var root = (TextNode.Mapping)YamlText.Parse(assignment);
        var fields = root.Without(ItemsField).Entries
            .Select(entry => $"{YamlFlowFormatter.Format(entry.Name)}: {YamlFlowFormatter.Format(entry.Value)}\n");
        var items = ((TextNode.Sequence)root.Find(ItemsField)!).Items
            .Select(item => $"  - {YamlFlowFormatter.Format(change((TextNode.Mapping)item))}\n");
        return $"{string.Concat(fields)}{ItemsField}:\n{string.Concat(items)}";
    }

    /// <summary>Returns true if the file has the top-level field that holds a format's version.</summary>
    public static bool Declares(ReadOnlySpan<byte> bytes, string versionField)
    {
        var text = TextDecoding.Preview(bytes);
        try
        {
            return text.Contains(versionField, StringComparison.OrdinalIgnoreCase)
                && (YamlText.Parse(text) as TextNode.Mapping)?.Find(versionField) is not null;
        }
        catch (TextException)
        {
            return Regex.IsMatch(text, $@"^[{{ ""]*{versionField}""? *:", RegexOptions.Multiline);
        }
    }

    /// <summary>Returns the top-level mapping, or reports an error and returns null.</summary>
    /// <param name="kind">The name of the format with its article, such as "an assignment".</param>
    public static TextNode.Mapping? Parse(
        ReadOnlySpan<byte> bytes, int maxBytes, string kind, string versionField, ScenarioParseContext scope)
    {
        return bytes.Length > maxBytes
            ? Fail($"The file is larger than the limit of {maxBytes >> 10} KiB for {kind}.")
            : YamlFileReader.Read(bytes, RequireVersion, Report);

        TextNode.Mapping? RequireVersion(TextNode node) =>
            node is TextNode.Mapping root && root.Find(versionField) is not null
                ? root
                : Fail($"The file is not {kind}, because it does not have the field '{versionField}'.");

        TextNode.Mapping? Fail(string reason) => Report(new ScenarioProblem(new Place(1, 1), "", reason));

        TextNode.Mapping? Report(ScenarioProblem problem)
        {
            scope.AddNestedError(problem);
            return null;
        }
    }
}
