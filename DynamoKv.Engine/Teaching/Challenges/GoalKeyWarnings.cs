using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>Finds misspelled keys in a challenge's goals. Such a goal can never be met, or is always met.</summary>
internal static class GoalKeyWarnings
{
    private static readonly string[] KeyFields = ["key", "keys", "names", "bitflip"];

    public static IEnumerable<string> Find(Challenge challenge)
    {
        if (challenge.Source is not { } root || ChallengeNames.FindField(root, "break_it", "goals") is not { } goals)
        {
            return [];
        }

        var others = ListScalars(root, isKey: false, except: goals).ToList();
        var known = others.Select(other => other.Scalar.Value).ToHashSet();
        string[] keys = [.. others.Where(other => other.IsKey).Select(other => other.Scalar.Value).Distinct()];
        return from named in ListScalars(goals, isKey: false, except: null)
               let key = named.Scalar.Value
               where named.IsKey && !known.Contains(key)
               let likely = NearestWord.Find(key, keys) ?? (keys is [var only] ? only : null)
               select $"{named.Scalar.At}: A goal names the key '{key}', which appears nowhere else in the file."
                   + (likely is null ? "" : $" Did you mean '{likely}'?");
    }

    private static IEnumerable<(TextNode.Scalar Scalar, bool IsKey)> ListScalars(TextNode node, bool isKey, TextNode? except) => node switch
    {
        _ when ReferenceEquals(node, except) => [],
        TextNode.Scalar scalar => [(scalar, isKey)],
        TextNode.Sequence list => list.Items.SelectMany(item => ListScalars(item, isKey, except)),
        _ => ((TextNode.Mapping)node).Entries.SelectMany(entry => ListScalars(entry.Value, HoldsKeys(entry), except)),
    };

    // In the 'trees' check, 'keys' is a number.
    private static bool HoldsKeys(TextEntry entry) =>
        KeyFields.Any(entry.IsCalled) && !(entry.IsCalled("keys") && entry.Value is TextNode.Scalar);
}
