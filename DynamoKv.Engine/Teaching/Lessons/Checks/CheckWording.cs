namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Formats the phrases that the descriptions of lesson checks share.</summary>
internal static class CheckWording
{
    public static string FormatIfPresent(string template, object? value) =>
        value is null ? "" : string.Format(CultureInfo.InvariantCulture, template, value);

    public static string FormatKeyClause(Key? key) => FormatIfPresent(" for {0}", key);
}
