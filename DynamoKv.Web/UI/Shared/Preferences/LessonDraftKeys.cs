namespace DynamoKv.Web.UI.Shared.Preferences;

/// <summary>The keys of the lesson editor's drafts in <see cref="BrowserStorage"/>.</summary>
internal static class LessonDraftKeys
{
    /// <summary>The key of a new lesson's draft, and the start of every other key.</summary>
    public const string Prefix = "dynamokv-own-lesson";

    /// <summary>Follows a draft's key in the key of the version that the draft started from or last saved.</summary>
    public const string BaseSuffix = ":saved";
}
