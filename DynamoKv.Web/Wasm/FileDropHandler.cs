using DynamoKv.Engine.Assignments;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Homework;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Scenarios;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Preferences;
using DynamoKv.Web.UI.Shared.Texts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace DynamoKv.Web.Wasm;

/// <summary>Opens a scenario, lesson, assignment or submission file when the user drops the file on any page.</summary>
internal sealed class FileDropHandler(ScenarioDraftCache drafts, BrowserStorage storage, NavigationManager navigation, ISnackbar snackbar, IJSRuntime browser, HomeworkSession homework)
{
    private const string LessonHeaderKey = "dynamokv_lesson:";
    private const long MaxFileBytes = SavedScenarioStore.MaxTextLength * 4L;

    public Task StartListeningAsync()
    {
        var (script, receiver) = (new ScriptModule(browser, "./js/static/keeper.js"), DotNetObjectReference.Create(this));
        return ScriptFailures.Of(browser).KeepTryingAsync(
            () => script.CallAsync("hearDrops", receiver, AssignmentReader.MaxBytes));
    }

    /// <summary>Called from JavaScript to open a dropped file in the matching editor.</summary>
    /// <param name="name">The file's name.</param>
    /// <param name="size">The file size, in bytes.</param>
    /// <param name="bytes">The file contents, or empty if the file is too large to read.</param>
    [JSInvokable]
    public async Task OpenAsync(string name, long size, byte[] bytes)
    {
        try
        {
            await OpenTextAsync(size, TextDecoding.Decode(bytes));
        }
        catch (TextEncodingException error)
        {
            snackbar.Add($"{name}: {error.Message}", Severity.Warning);
        }
    }

    private async Task OpenTextAsync(long size, string text)
    {
        if (HomeworkSession.CanOpen(Encoding.UTF8.GetBytes(text)))
        {
            await homework.OpenFileAsync(text);
            navigation.NavigateTo(AssignmentLink.PagePath);
            return;
        }

        if (size > MaxFileBytes || text.Length > SavedScenarioStore.MaxTextLength)
        {
            snackbar.Add(
                size > MaxFileBytes
                    ? TextTemplate.Format(ControlText.ImportTooLarge, size, MaxFileBytes)
                    : TextTemplate.Format(EditorText.ImportTooLong, text.Length, SavedScenarioStore.MaxTextLength),
                Severity.Warning);
            return;
        }

        var isLesson = text.Split('\n').Any(line => line.StartsWith(LessonHeaderKey, StringComparison.Ordinal));
        if (isLesson)
        {
            await storage.WriteAsync(LessonDraftKeys.Prefix, text);
        }
        else
        {
            drafts.GetOrCreate(ScenarioEditorPage.NewScenarioId, () => text).Import(text);
        }

        var editor = isLesson ? "lessons/edit" : $"scenarios/{ScenarioEditorPage.NewScenarioId}/edit";
        if (navigation.ToBaseRelativePath(navigation.Uri).StartsWith(editor, StringComparison.Ordinal))
        {
            navigation.NavigateTo("help"); // Navigate away first so that the editor reloads.
            await Task.Delay(1);
        }

        navigation.NavigateTo(editor);
    }
}
