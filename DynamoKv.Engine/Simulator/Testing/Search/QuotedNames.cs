namespace DynamoKv.Engine.Testing.Search;

/// <summary>Lists the names of tests or users in a sentence of a report.</summary>
internal static class QuotedNames
{
    private const int MaxListed = 5;

    /// <param name="names">The names. Null stands for the test of a program that names none.</param>
    public static string Format(IEnumerable<string?> names)
    {
        List<string> quoted = [.. names.Select(name => name is null ? "the unnamed test" : $"'{name}'")];
        var others = quoted.Count - MaxListed;
        return string.Join(", ", quoted.Take(MaxListed))
            + (others > 0 ? $" and {CountedNoun.Format(others, "other")}" : "");
    }
}
