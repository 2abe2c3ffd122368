namespace DynamoKv.Web.UI.Shared.Preferences;

/// <summary>The keys under which <see cref="BrowserStorage"/> keeps the lesson editor's drafts until sign-out.</summary>
internal static class LessonDraftKeys
{
    /// <summary>The key of a new lesson's draft, and the start of every other key.</summary>
    public const string Prefix = "dynamokv-own-lesson";

    /// <summary>Follows a draft's key in the key of the version that the draft started from or last saved.</summary>
    public const string BaseSuffix = ":saved";
}
