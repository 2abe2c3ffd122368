namespace DynamoKv.Engine.Texts;

/// <summary>Formats a count with a noun that has a regular plural.</summary>
internal static class CountedNoun
{
    /// <summary>"1 hint", "3 hints".</summary>
    public static string Of(long count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count} {noun}{(count == 1 ? "" : "s")}");
}
