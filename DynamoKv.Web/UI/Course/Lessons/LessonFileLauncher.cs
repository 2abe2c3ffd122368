using DynamoKv.Web.UI.Shared.Preferences;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>Passes the text of a lesson that is not in the library to <see cref="LessonFilePage"/>.</summary>
internal sealed class LessonFileLauncher(BrowserStorage storage, NavigationManager navigation)
{
    private const string StorageKey = "dynamokv-played-lesson";

    private string? _text;

    public async Task PlayAsync(string text)
    {
        _text = text;
        await storage.WriteAsync(StorageKey, text); // The stored copy is needed only after a reload.
        navigation.NavigateTo("lessons/file/play");
    }

    /// <summary>Returns the text of the most recently played lesson, or null.</summary>
    public async Task<string?> ReadAsync() => _text ?? await storage.ReadAsync(StorageKey);
}
