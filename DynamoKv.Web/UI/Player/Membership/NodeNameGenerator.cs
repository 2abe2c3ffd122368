using System.Text.RegularExpressions;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>Suggests a name for a new node: the next number, or the first unused letter.</summary>
public static partial class NodeNameGenerator
{
    public static string GetNextName(IReadOnlyCollection<NodeId> taken)
    {
        var numbered = taken.Select(id => NumberedNamePattern().Match(id.Value)).Where(match => match.Success).ToList();
        if (numbered.Count > 0)
        {
            var last = numbered.MaxBy(match => int.Parse(match.Groups[2].Value, CultureInfo.InvariantCulture))!;
            var next = int.Parse(last.Groups[2].Value, CultureInfo.InvariantCulture) + 1;
            return string.Create(CultureInfo.InvariantCulture, $"{last.Groups[1].Value}{next}");
        }

        var letter = Enumerable.Range('A', 26).Select(code => ((char)code).ToString()).FirstOrDefault(name => taken.All(id => id.Value != name));
        return letter ?? "node-1";
    }

    [GeneratedRegex("^(.*[^0-9])([0-9]{1,8})$")]
    private static partial Regex NumberedNamePattern();
}
