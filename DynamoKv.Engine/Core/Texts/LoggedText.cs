namespace DynamoKv.Engine.Texts;

/// <summary>
/// Rewords text that is stored in log entries, such as crash causes, fault descriptions and refusal reasons. The
/// stored text is part of the log hash and cannot change, so it is translated wherever it is displayed.
/// </summary>
public static class LoggedText
{
    /// <summary>Returns the wording to display. Text that has no translation is returned unchanged.</summary>
    public static string ForDisplay(string logged) => logged;
}
