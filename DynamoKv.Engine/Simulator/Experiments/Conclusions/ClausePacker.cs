namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Fits the most important clauses into two sentences.</summary>
internal static class ClausePacker
{
    public const int MaxWords = 40;

    private const int MaxSentences = 2;
    private const int MaxClauses = 4;

    /// <param name="clauses">The clauses in the order in which to state them. Must not be empty.</param>
    public static string Pack(IReadOnlyList<ConclusionClause> clauses)
    {
        var spare = MaxSentences - clauses.Count(clause => clause.IsEssential);
        var optional = clauses.Where(clause => !clause.IsEssential).Take(spare).ToList();
        var chosen = clauses.Where(clause => clause.IsEssential || optional.Contains(clause)).Take(MaxClauses).ToList();
        string[]? wordings;
        while ((wordings = Shorten(chosen)) is null && chosen.Count > 1)
        {
            chosen.Remove(chosen.FindLast(clause => !clause.IsEssential) ?? chosen[^1]);
        }

        wordings ??= [chosen[0].Wordings[^1]];
        var split = FindSentenceBreak(wordings);
        string[][] sentences = [wordings[..split], wordings[split..]];
        return string.Join(' ', sentences.Where(parts => parts.Length > 0)
            .Select(parts => $"{ValueWords.Capitalize(string.Join("; ", parts))}."));
    }

    // A clause about all rows must start a sentence, or it would seem to be about the rows that the previous one names.
    private static int FindSentenceBreak(string[] wordings)
    {
        bool[] namesRows = [.. wordings.Select(text => text.StartsWith("with ", StringComparison.Ordinal))];
        return Enumerable.Range(1, wordings.Length - 1)
            .FirstOrDefault(index => namesRows[index - 1] && !namesRows[index], wordings.Length / 2);
    }

    // Shortens the clauses in turn, starting with the last. Returns null if even their shortest wordings are too long.
    private static string[]? Shorten(List<ConclusionClause> clauses)
    {
        string[] wordings = [.. clauses.Select(clause => clause.Wordings[0])];
        for (var remaining = clauses.Max(clause => clause.Wordings.Length) - 1; remaining > 0; remaining--)
        {
            for (var index = clauses.Count - 1; index >= 0 && !Fits(wordings); index--)
            {
                var options = clauses[index].Wordings;
                wordings[index] = options[Math.Max(0, options.Length - remaining)];
            }
        }

        return Fits(wordings) ? wordings : null;
    }

    private static bool Fits(string[] wordings) => wordings.Sum(text => text.Split(' ').Length) <= MaxWords;
}
