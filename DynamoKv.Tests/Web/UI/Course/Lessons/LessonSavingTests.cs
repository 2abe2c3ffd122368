// Tests saving a changed lesson from the editor.
using Bunit;
using DynamoKv.Engine.Lessons.Authoring;
using DynamoKv.Tests.Assignments;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.UI.Course.Homework;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Homework;
using DynamoKv.Web.UI.Course.Teach;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Shared;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class LessonSavingTests : LessonPageTestBase
{
    private const string SavedId = "my-first";
    private const string BuiltInId = "built-in";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-saving-");
    private LessonLibrary _library = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        var builtIn = Path.Combine(_folder.CreateSubdirectory("lessons").FullName, BuiltInId + ".yaml");
        await File.WriteAllTextAsync(builtIn, CreateText(BuiltInId, "Original"));
        _library = CreateLibrary();
        _library.Save(CreateText(SavedId, "Original"), replacedId: null);
        BunitContext.Services.AddSingleton(_library);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData(SavedId)]
    [SlowData(BuiltInId)]
    public async Task A_changed_lesson_is_saved_under_its_own_name_and_students_get_it(string id)
    {
        var editor = Open($"/lessons/edit?from={id}", ".result");

        await SaveAsync(editor, CreateText(id, "First change"));
        await SaveAsync(editor, CreateText(id, "Second change"));

        Assert.Equal("Second change", Assert.Single(CreateLibrary().All, entry => entry.Id == id).Lesson!.Title);
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo($"/lessons/{id}");
        var lesson = editor.WaitForElement(".lesson .lesson-pane").TextContent;
        Assert.Contains("Second change", lesson, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_lesson_can_be_saved_again_after_a_reload()
    {
        var browser = BunitContext.JSInterop.SetupModule("./js/settings.js");
        browser.Mode = JSRuntimeMode.Loose;
        browser.Setup<string?>("readKept", "dynamokv-own-lesson").SetResult(CreateText(SavedId, "Original"));
        var editor = Open("/lessons/edit", ".result");
        editor.WaitForState(() => editor.Markup.Contains(LessonText.EditReset, StringComparison.Ordinal));

        await SaveAsync(editor, CreateText(SavedId, "Changed"));

        Assert.Equal("Changed", GetTitle(SavedId));
    }

    [Theory]
    [InlineData(BuiltInId, SavedId)]
    [SlowData(SavedId, BuiltInId)]
    public async Task Another_lesson_is_replaced_only_after_a_confirmation(string opened, string other)
    {
        var editor = Open($"/lessons/edit?from={opened}", ".result");

        await SaveAsync(editor, CreateText(other, "Changed"));
        Assert.Equal("Original", GetTitle(other));

        await ClickAsync(editor, LessonText.SaveReplace);
        Assert.Equal("Changed", GetTitle(other));
    }

    [Fact]
    public async Task A_version_that_was_saved_elsewhere_is_not_overwritten_silently()
    {
        var editor = Open($"/lessons/edit?from={SavedId}", ".result");
        _library.Save(CreateText(SavedId, "Saved elsewhere"), SavedId);

        await SaveAsync(editor, CreateText(SavedId, "Changed"));

        Assert.Equal("Saved elsewhere", GetTitle(SavedId));
        Assert.Contains("Saved elsewhere", editor.Find(".state-note").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_over_asks_only_if_the_text_is_not_saved()
    {
        var editor = OpenWithStorage("/lessons/edit");
        await TypeAsync(editor, CreateText("new", "Unsaved"));

        await ClickAsync(editor, LessonText.EditReset);
        await ClickAsync(editor, LessonEditorText.KeepDraft);
        Assert.Equal(CreateText("new", "Unsaved"), ReadText(editor));

        await ClickAsync(editor, LessonText.EditReset);
        await ClickAsync(editor, LessonEditorText.DiscardDraft);
        Assert.Equal(LessonSnippets.FirstLesson, ReadText(editor));

        await SaveAsync(editor, CreateText("new", "Saved"));
        await ClickAsync(editor, LessonText.EditReset);
        Assert.Equal(LessonSnippets.FirstLesson, ReadText(editor));
    }

    [Fact]
    public async Task A_draft_without_unsaved_changes_yields_to_a_later_version()
    {
        var editor = OpenWithStorage("/lessons/edit");
        await SaveAsync(editor, CreateText("new", "First"));
        _library.Save(CreateText("new", "Second"), "new");

        Reopen(editor, "/lessons/edit");

        Assert.Equal(CreateText("new", "Second"), ReadText(editor));
        await SaveAsync(editor, CreateText("new", "Third"));
        Assert.Equal("Third", GetTitle("new"));
    }

    [Fact]
    public async Task An_outdated_draft_keeps_its_changes_and_does_not_replace_the_later_version()
    {
        var editor = OpenWithStorage($"/lessons/edit?from={SavedId}");
        await TypeAsync(editor, CreateText(SavedId, "Unsaved"));
        _library.Save(CreateText(SavedId, "Later"), SavedId);

        Reopen(editor, $"/lessons/edit?from={SavedId}");

        Assert.Equal(CreateText(SavedId, "Unsaved"), ReadText(editor));
        await ClickAsync(editor, EditorText.Save);
        Assert.Equal("Later", GetTitle(SavedId));

        Reopen(editor, $"/lessons/edit?from={SavedId}");
        await ClickAsync(editor, LessonEditorText.OpenSaved);
        Assert.Equal(CreateText(SavedId, "Later"), ReadText(editor));
    }

    [Theory]
    [InlineData(SavedId)]
    [SlowData(BuiltInId)]
    public void Teach_copies_a_saved_lesson_into_an_assignment(string id)
    {
        _library.Save(CreateText(id, "Mine"), id);
        var panel = BunitContext.Render<HomeworkPanel>();

        panel.FindComponent<InputFile>().UploadFiles(
            InputFileContent.CreateFromText($"{SampleAssignment.Header}items: [ {{ lesson: {id} }} ]", "week.yaml"));

        panel.WaitForAssertion(() => Assert.Contains(
            " week-handout.yaml ", panel.FindComponent<CopyableCommand>().Instance.Command, StringComparison.Ordinal));
        var link = panel.Find("a[href*='#assignment=']").GetAttribute("href")!;
        Assert.Equal("Mine", Assert.Single(SampleAssignment.Require(AssignmentLink.Read(link)!).Items).Title);
    }

    [Fact]
    public async Task A_saved_lesson_can_be_started_or_taught_from_the_editor()
    {
        var editor = Open("/lessons/edit", ".result");

        await ClickAsync(editor, EditorText.Save);

        Assert.Equal(LessonSnippets.FirstLesson, _library.Find("my-lesson")!.Text);
        Assert.Equal(
            ["lessons/my-lesson", "class/teach?about=lesson:my-lesson"],
            editor.FindAll("p[role=status] a").Select(link => link.GetAttribute("href")));
    }

    [Fact]
    public async Task A_lesson_that_fails_its_test_is_saved_only_after_a_confirmation_and_the_failure_stays()
    {
        var editor = Open($"/lessons/edit?from={SavedId}", ".result");
        var failing = CreateText(SavedId, "Failing").Replace("op: put, key: \"cart:zoe\"", "op: delete", StringComparison.Ordinal);

        await SaveAsync(editor, failing);
        Assert.Equal("Original", GetTitle(SavedId));

        await ClickAsync(editor, LessonEditorText.SaveAnyway);
        Assert.Equal("Failing", CreateLibrary().Find(SavedId)!.Lesson!.Title);
        Assert.Contains("No delete was sent.", editor.Find(".problems").TextContent, StringComparison.Ordinal);
        Assert.Contains("failed its test", editor.Find(".saved").TextContent, StringComparison.Ordinal);

        await SaveAsync(editor, failing.Replace("Failing", "Still failing", StringComparison.Ordinal));
        Assert.Equal("Failing", GetTitle(SavedId));
    }

    [Fact]
    public void Teach_offers_to_edit_every_lesson_and_notes_a_shared_number()
    {
        var page = Open("/class/teach", ".lesson-list");

        Assert.Equal(2, page.FindAll(".lesson-list li a[href^='lessons/edit?from=']").Count);
        Assert.Contains("2 lessons have the number 20.", page.Find(".lesson-list [role=note]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Deleting_a_changed_built_in_lesson_restores_the_original()
    {
        _library.Save(CreateText(BuiltInId, "Changed"), BuiltInId);

        _library.Delete(BuiltInId);

        Assert.Equal("Original", GetTitle(BuiltInId));
    }

    private IRenderedComponent<Routes> OpenWithStorage(string url)
    {
        BunitContext.Services.AddScoped(_ => new FakeBrowserStorage().Connect());
        return Open(url, ".result");
    }

    private void Reopen(IRenderedComponent<Routes> page, string url)
    {
        var navigation = BunitContext.Services.GetRequiredService<NavigationManager>();
        navigation.NavigateTo("/help");
        page.WaitForElement(".help");
        navigation.NavigateTo(url);
        page.WaitForElement(".result");
    }

    private static string ReadText(IRenderedComponent<Routes> editor) =>
        editor.FindComponent<TextEditor>().Instance.Text;

    private static Task TypeAsync(IRenderedComponent<Routes> editor, string text) =>
        editor.InvokeAsync(() => editor.FindComponent<TextEditor>().Instance.TextTyped.InvokeAsync(text));

    private string GetTitle(string id) => _library.Find(id)!.Lesson!.Title;

    private LessonLibrary CreateLibrary() =>
        new(_folder.FullName, new BuiltInScenarios(_folder.FullName), Path.Combine(_folder.FullName, "saved"));

    private static string CreateText(string id, string title) => SmallestLesson.Text
        .Replace($"id: {SavedId}", $"id: {id}", StringComparison.Ordinal)
        .Replace("Where does the bread go?", title, StringComparison.Ordinal);

    private static async Task SaveAsync(IRenderedComponent<Routes> editor, string text)
    {
        await TypeAsync(editor, text);
        await ClickAsync(editor, EditorText.Save);
    }

    private static Task ClickAsync(IRenderedComponent<Routes> page, string name) => page.InvokeAsync(() =>
        page.FindAll("button").Single(button => button.TextContent.Trim() == name).ClickAsync(new()));
}
