using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Assignments;

/// <summary>Copies lessons into an assignment, so that it opens and is graded without their library.</summary>
internal static class LessonInliner
{
    private const string ItemsField = "items";
    private const string LessonField = "lesson";

    /// <summary>Returns the assignment as YAML, with one line per item and without comments.</summary>
    /// <param name="assignment">The text of a valid assignment.</param>
    /// <param name="lessons">The text of each valid lesson to copy, by its ID.</param>
    public static string Inline(string assignment, IReadOnlyDictionary<string, string> lessons)
    {
        var root = (TextNode.Mapping)YamlText.Parse(assignment);
        var fields = root.Without(ItemsField).Entries
            .Select(entry => $"{YamlFlowFormatter.Format(entry.Name)}: {YamlFlowFormatter.Format(entry.Value)}\n");
        var items = ((TextNode.Sequence)root.Find(ItemsField)!).Items
            .Select(item => $"  - {YamlFlowFormatter.Format(InlineItem(item, lessons))}\n");
        return $"{string.Concat(fields)}{ItemsField}:\n{string.Concat(items)}";
    }

    private static TextNode InlineItem(TextNode item, IReadOnlyDictionary<string, string> lessons) =>
        item is TextNode.Mapping fields && fields.Find(LessonField) is TextNode.Scalar id
        && lessons.TryGetValue(id.Value, out var lesson)
            ? fields.With(LessonField, YamlText.Parse(lesson))
            : item;
}
