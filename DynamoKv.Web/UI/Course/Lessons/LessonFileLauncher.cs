using DynamoKv.Web.UI.Shared.Preferences;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>Passes the text of a lesson that is not in the library to <see cref="LessonFilePage"/>.</summary>
internal sealed class LessonFileLauncher(BrowserStorage storage, NavigationManager navigation)
{
    private const string StorageKey = "dynamokv-played-lesson";
    private const string EditorStorageKey = "dynamokv-played-lesson-editor";

    private string? _text;
    private int? _startStep;

    /// <summary>The address of the editor that the lesson came from, or null. Valid after <see cref="ReadAsync"/>.</summary>
    public string? EditorUrl { get; private set; }

    /// <param name="startStep">The index of the first step to show, or null to resume the saved progress.</param>
    public async Task PlayAsync(string text, string? editorUrl = null, int? startStep = null)
    {
        (_text, EditorUrl, _startStep) = (text, editorUrl, startStep);
        await storage.WriteAsync(StorageKey, text); // The stored copies are needed only after a reload.
        await storage.WriteAsync(EditorStorageKey, editorUrl ?? string.Empty);
        navigation.NavigateTo("lessons/file/play");
    }

    /// <summary>Returns the text of the most recently played lesson, or null.</summary>
    public async Task<string?> ReadAsync()
    {
        if (_text is null)
        {
            EditorUrl = await storage.ReadAsync(EditorStorageKey) is { Length: > 0 } url ? url : null;
        }

        return _text ?? await storage.ReadAsync(StorageKey);
    }

    /// <summary>Returns the step to start at only once, so that a later visit resumes the progress.</summary>
    public int? TakeStartStep()
    {
        var step = _startStep;
        _startStep = null;
        return step;
    }
}
