using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Assignments;

/// <summary>Copies lessons into an assignment, so that it opens and is graded without their library.</summary>
internal static class LessonInliner
{
    private const string LessonField = "lesson";

    /// <summary>Returns the assignment as YAML, with one line per item and without comments.</summary>
    /// <param name="assignment">The text of a valid assignment.</param>
    /// <param name="lessons">The text of each valid lesson to copy, by its ID.</param>
    public static string Inline(string assignment, IReadOnlyDictionary<string, string> lessons) =>
        HomeworkText.RewriteItems(assignment, item =>
            item.Find(LessonField) is TextNode.Scalar id && lessons.TryGetValue(id.Value, out var lesson)
                ? item.With(LessonField, YamlText.Parse(lesson))
                : item);
}
