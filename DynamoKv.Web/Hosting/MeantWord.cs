namespace DynamoKv.Web.Hosting;

/// <summary>
/// Finds the words that were perhaps meant by one that a start does not know. Upper and lower case are the same.
/// </summary>
internal static class MeantWord
{
    /// <summary>Returns "Did you mean '--seeds'?", or the fallback sentence if no known word is close.</summary>
    public static string Advice(string unknown, IEnumerable<string> known, string otherwise) =>
        Find(unknown, known) is { Count: > 0 } near ? $"Did you mean '{string.Join("' or '", near)}'?" : otherwise;

    /// <summary>Refuses a word that a command does not know, with what may stand there.</summary>
    public static SettingException Refusal(string verb, string unknown, params IReadOnlyCollection<string> known) =>
        new($"Unknown option '{unknown}'. {Advice(unknown.Split('=')[0], known, SeeHelp(verb))}");

    /// <summary>The error for an option that is not followed by its value.</summary>
    public static SettingException MissingValue(string verb, string option) =>
        new($"Option {option} requires a value. {SeeHelp(verb)}");

    /// <summary>The sentence that refers the user to a command's help.</summary>
    public static string SeeHelp(string verb) => $"See 'dynamokv {verb} --help'.";

    /// <summary>The nearest ones, all that are equally near; none: no word is near.</summary>
    public static IReadOnlyList<string> Find(string unknown, IEnumerable<string> known)
    {
        var words = known.Distinct().ToLookup(word => word.TrimStart('-')); // dashes are no letters that somebody got right
        return [.. NearestWord.FindAll(unknown.TrimStart('-'), [.. words.Select(word => word.Key)]).SelectMany(word => words[word])];
    }
}
