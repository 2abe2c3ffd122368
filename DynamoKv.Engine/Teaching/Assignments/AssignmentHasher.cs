using System.IO.Hashing;
using DynamoKv.Engine.Practice;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Assignments;

/// <summary>
/// Hashes what decides the points of an assignment. Layout, order, prose and solutions are left out, because a handout
/// may differ from the teacher's file in them. Submissions store the hash, so its derivation must never change.
/// </summary>
internal static class AssignmentHasher
{
    private static readonly HashSet<string> IgnoredFields = new(
        ["title", "text", "summary", "explanation", "says", "otherwise", "solution", "par"],
        StringComparer.OrdinalIgnoreCase);

    public static string Hash(Assignment assignment)
    {
        var items = assignment.Items.OrderBy(item => item.Id, StringComparer.Ordinal)
            .Select(item => $"{item.Id} {NumberText.FormatDecimal(item.Points, 2)} {Describe(item)}");
        var allowed = assignment.Allow.Distinct().Select(move => move.ToString()).Order(StringComparer.Ordinal);
        var text = string.Join('\n', items.Concat(allowed).Prepend(assignment.Id));
        return Convert.ToHexStringLower(XxHash64.Hash(Encoding.UTF8.GetBytes(text)));
    }

    private static string Describe(AssignmentItem item) => item switch
    {
        AssignmentItem.OfChallenge challenge => Describe(challenge.Challenge.Source),
        AssignmentItem.OfLesson lesson => Describe(lesson.Lesson.Source),
        AssignmentItem.OfQuestions questions =>
            FormattableString.Invariant($"{questions.Topic.Id()} {questions.Count}"),
    };

    private static string Describe(TextNode? node) => node switch
    {
        null => "",
        TextNode.Scalar scalar => FormattableString.Invariant($"{scalar.Value.Length}:{scalar.Value}"),
        TextNode.Sequence list => $"[{string.Join(',', list.Items.Select(Describe))}]",
        TextNode.Mapping map => "{" + string.Join(',', map.Entries.Where(AffectsPoints)
            .Select(entry => $"{Describe(entry.Name)}={Describe(entry.Value)}").Order(StringComparer.Ordinal)) + "}",
    };

    // A variant names fields by their paths. A list of hints is prose, while a cluster's "hints" is a setting.
    private static bool AffectsPoints(TextEntry entry) => !entry.Name.Value.Split('.').Any(IgnoredFields.Contains)
        && !(entry.IsCalled("hints") && entry.Value is TextNode.Sequence);
}
