using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Assignments;

/// <summary>
/// Makes the students' copy of an assignment, in which each challenge and each of its variants has a par instead of a
/// solution. Lessons keep their solutions, which "Show me" plays. The copy has the same hash and the same variants.
/// </summary>
internal static class AssignmentHandout
{
    private const string ChallengeField = "challenge";
    private const string VariantsField = "variants";
    private const string SolutionField = "solution";
    private const string ParField = "par";

    /// <summary>Returns the copy of a valid assignment. It has no comments, which may contain solutions too.</summary>
    public static string Create(string assignment) => HomeworkText.RewriteItems(assignment, item =>
        item.Find(ChallengeField) is TextNode.Mapping file ? item.With(ChallengeField, RemoveSolutions(file)) : item);

    private static TextNode.Mapping RemoveSolutions(TextNode.Mapping file)
    {
        var challenge = Parse(file);
        var section = challenge.BreakIt is null ? "fix_it" : "break_it";
        var rules = ((TextNode.Mapping)file.Find(section)!).Without(SolutionField).With(ParField, GetPar(file));
        var copy = file.With(section, rules);
        if (file.Find(VariantsField) is not TextNode.Sequence variants)
        {
            return copy;
        }

        var items = variants.Items.Zip(challenge.Alternatives, (variant, changes) => variant is TextNode.Mapping paths
            ? RemoveSolution(paths, section)
                .With($"{section}.{ParField}", GetPar(ChallengeReader.ApplyChanges(file, changes).File!))
            : variant);
        return copy.With(VariantsField, variants with { Items = [.. items] });
    }

    // A variant can replace a part of the solution, the solution, or the whole section that contains it.
    private static TextNode.Mapping RemoveSolution(TextNode.Mapping variant, string section) => variant with
    {
        Entries =
        [
            .. from entry in variant.Entries
               where !IsWithin(entry, $"{section}.{SolutionField}") && !IsWithin(entry, $"{section}.{ParField}")
               select entry.IsCalled(section) && entry.Value is TextNode.Mapping rules
                   ? entry with { Value = rules.Without(SolutionField) }
                   : entry,
        ],
    };

    private static bool IsWithin(TextEntry entry, string path) =>
        $"{entry.Name.Value}.".StartsWith($"{path}.", StringComparison.OrdinalIgnoreCase);

    private static TextNode.Scalar GetPar(TextNode.Mapping file) =>
        new(file.At, Parse(file).Par.ToString(CultureInfo.InvariantCulture));

    private static Challenge Parse(TextNode.Mapping file) =>
        ChallengeReader.Parse(file, ChallengeNames.Keep(file)).Challenge!;
}
