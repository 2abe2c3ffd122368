using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Lessons.Authoring;

/// <summary>Maps between the places in a valid lesson and the lines of its text.</summary>
internal sealed class LessonSource(string text)
{
    private readonly TextNode.Mapping _root = (TextNode.Mapping)YamlText.Parse(text);

    private ImmutableArray<TextNode> Steps => ((TextNode.Sequence)_root.Find("steps")!).Items;

    /// <summary>Returns the index of the step that contains a line, or of the first step for an earlier line.</summary>
    public int FindStep(int line) => Math.Max(0, Steps.Count(step => step.At.Line <= line) - 1);

    /// <summary>Returns the position of a place. For a field that the text omits, returns that of its parent.</summary>
    public Place Locate(LessonPlace place)
    {
        var node = place.Step is { } step ? Steps[step] : _root;
        var at = node.At;
        foreach (var name in place.Path.Split('.', StringSplitOptions.RemoveEmptyEntries))
        {
            if (node is TextNode.Mapping map && map.Entries.FirstOrDefault(one => one.IsCalled(name)) is { } entry)
            {
                (node, at) = (entry.Value, entry.Name.At);
            }
            else if (node is TextNode.Sequence list && int.TryParse(name, CultureInfo.InvariantCulture, out var index))
            {
                (node, at) = (list.Items[index], list.Items[index].At);
            }
            else
            {
                break;
            }
        }

        return at;
    }
}
