using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Finds the items that a student's merge dropped. A task asks for a merge if its solution puts a key that has siblings.
/// The result is only feedback: the task's check alone decides the grade.
/// </summary>
internal static partial class MergeReview
{
    /// <summary>Returns the words of the siblings that the solution keeps, but no current version does.</summary>
    /// <param name="before">The cluster at the start of the task.</param>
    public static string[] FindLostItems(
        LessonStep.Do task, ClusterSnapshot before, ClusterSnapshot after, VersionMode mode)
    {
        if (task.Good.OfType<LessonAct.Ask>().LastOrDefault(ask => ask.Kind == OperationKind.Put) is not { } merge)
        {
            return [];
        }

        string[] ReadValues(ClusterSnapshot cluster) =>
        [
            .. StoredValueLabels.Collect(cluster, merge.Key, mode).Values.SelectMany(labels => labels)
                .Where(label => label is { IsOutdated: false, IsDeleted: false })
                .DistinctBy(label => label.Dot).Select(label => label.Text),
        ];
        var siblings = ReadValues(before);
        return siblings.Length < 2 ? [] :
        [
            .. ListItems(merge.Value).Intersect(ListItems(siblings), StringComparer.OrdinalIgnoreCase)
                .Except(ListItems(ReadValues(after)), StringComparer.OrdinalIgnoreCase),
        ];
    }

    private static IEnumerable<string> ListItems(params string[] values) =>
        values.SelectMany(value => ItemPattern().Matches(value)).Select(match => match.Value);

    [GeneratedRegex(@"\w+")]
    private static partial Regex ItemPattern();
}
