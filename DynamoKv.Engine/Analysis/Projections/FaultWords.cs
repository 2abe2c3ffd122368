namespace DynamoKv.Engine.Projections;

/// <summary>
/// Converts logged fault descriptions to display text. The log itself keeps the scenario syntax, because the
/// descriptions are part of the log hash.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FaultWords
{
    public static string Of(string description) =>
        LoggedText.ForDisplay(description ?? throw new ArgumentNullException(nameof(description)));
}
