namespace DynamoKv.Engine.Texts;

/// <summary>
/// Rewords text that is stored in log entries, such as crash causes, fault descriptions and refusal reasons. The
/// stored text is part of the log hash and cannot change. The record that holds such text converts it in a Display
/// property, and all other code uses that property.
/// </summary>
internal static class LoggedText
{
    // A live cluster appends the expiry time to the description of a fault.
    private static readonly LoggedTemplate ExpiringFaultTemplate = new("<fault...>, until <time> UTC", "<fault>, until <time> UTC");

    /// <summary>Returns the wording to display. Text that has no translation is returned unchanged.</summary>
    public static string ForDisplay(string logged) => string.IsNullOrEmpty(logged)
        ? logged
        : ExpiringFaultTemplate.Translate(logged, (name, value) => name == "fault" ? Translate(value) : value) ?? Translate(logged);

    internal static string? ForDisplayOrNull(string? logged) => logged is null ? null : ForDisplay(logged);

    private static string Translate(string logged) =>
        LoggedTemplate.TranslateFirst(LoggedTranslations.All, logged, LoggedTranslations.TranslatePlaceholder) ?? logged;
}
