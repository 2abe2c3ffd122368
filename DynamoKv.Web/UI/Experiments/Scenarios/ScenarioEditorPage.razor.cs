using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page;
using DynamoKv.Web.UI.Shared.Preferences;
using MudBlazor;

namespace DynamoKv.Web.UI.Experiments.Scenarios;

/// <summary>Edits a scenario. An invalid scenario cannot be run or saved.</summary>
public sealed partial class ScenarioEditorPage
{
    public const string NewScenarioId = "new";

    private static readonly string DemoName = DemoScenario.Create().Name;

    private ScenarioDraft? _draft;
    private TextEditor? _editor;
    private string? _loadedId;
    private string? _errorMessage;
    private bool _canReplaceExisting;
    private bool _isDraftOnly;

    [Parameter]
    public string Id { get; set; } = NewScenarioId;

    [Inject]
    private ScenarioLibrary Library { get; set; } = null!;

    [Inject]
    private LessonLibrary Lessons { get; set; } = null!;

    [Inject]
    private ScenarioDraftCache Drafts { get; set; } = null!;

    [Inject]
    private BrowserDrafts BrowserDrafts { get; set; } = null!;

    [Inject]
    private AuthorizedRunRegistry Registry { get; set; } = null!;

    [Inject]
    private IVisitorAccessor Visitor { get; set; } = null!;

    [Inject]
    private PageRunTracker Runs { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private ISnackbar Snackbar { get; set; } = null!;

    private ScenarioDraft Draft => _draft ?? throw new InvalidOperationException("No scenario is open.");

    private string Heading => Id == NewScenarioId ? EditorText.Title : TextTemplate.Format(EditorText.TitleOf, Draft.FormModel?.Name ?? Id);

    private string Introduction =>
        Id == NewScenarioId || _isDraftOnly || Id.StartsWith(ScenarioEntry.UserSavedPrefix, StringComparison.Ordinal)
            ? EditorText.Lead
            : EditorText.CopyLead;

    private string? FirstProblem => Draft.ParseResult.Problems is [var first, ..] ? $"{TextTemplate.Format(EditorText.Line, first.At.Line)}: {first.Reason}" : null;

    private string? RunDisabledReason => Registry.Main.Mode == SessionMode.Live ? LibraryText.LiveReason
        : FirstProblem is { } problem ? TextTemplate.Format(EditorText.RunReason, problem)
        : null;

    private string? SaveDisabledReason => FirstProblem is { } problem ? TextTemplate.Format(EditorText.SaveReason, problem) : ChangeDeniedReason;

    private string? ChangeDeniedReason => Visitor.Current.GetDenialReason(AccessScope.Admin);

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (_loadedId == Id)
        {
            return;
        }

        _loadedId = Id;
        _errorMessage = null;
        var text = Id == NewScenarioId ? NewScenarioTemplate.Text : Library.Find(Id)?.Text ?? GenerateScenarioText(Id);
        _isDraftOnly = text is null; // Such as the minimal scenario of a hunt.
        _draft = text is null ? Drafts.Find(Id) : Drafts.GetOrCreate(Id, () => text);
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        var id = Id;
        if (_draft is null && await BrowserDrafts.ContainsAsync(GetDraftKey(id)) && id == Id)
        {
            _draft = Drafts.GetOrCreate(id, () => string.Empty); // The editor restores the text.
            StateHasChanged();
        }
    }

    private static string GetDraftKey(string id) => $"scenario:{id}";

    // Generates the text for the demo or a lesson scenario, which has no file. The scenario is identified by the run's
    // title.
    private string? GenerateScenarioText(string title) =>
        title == DemoName ? ScenarioWriter.Write(DemoFile.Create(DemoScenario.DefaultSeed, Quorum.Default))
        : title == CartsScenario.Name
        ? ScenarioWriter.Write(CartsScenario.Create(DemoScenario.DefaultSeed, Quorum.Default))
        : Lessons.All.Select(entry => entry.Lesson?.Scenario).FirstOrDefault(file => file?.Name == title) is { } scenario ? ScenarioWriter.Write(scenario)
        : null;

    private void UpdateText(string text) => Draft.UpdateText(text);

    private void OpenExperiment()
    {
        var text = Draft.Text;
        if (Id != ExperimentPage.DraftName)
        {
            Drafts.Remove(ExperimentPage.DraftName);
            Drafts.GetOrCreate(ExperimentPage.DraftName, () => text);
        }

        Navigation.NavigateTo(ExperimentLink.Create(text) ?? $"experiments/{ExperimentPage.DraftName}");
    }

    private Task GoToProblemAsync(ScenarioProblem problem) => _editor?.MoveCaretAsync(problem.At.Line, problem.At.Column) ?? Task.CompletedTask;

    private Task DownloadAsync() =>
        _editor?.DownloadAsync($"{Draft.FormModel?.Name ?? NewScenarioId}.yaml", SchemaComment.DownloadLine)
        ?? Task.CompletedTask;

    private void RunScenario()
    {
        if (RunDisabledReason is not null || Draft.ParseResult.File is not { } file)
        {
            return;
        }

        var problem = UserFacingErrors.Capture(() =>
        {
            var session = Runs.Open(() => Registry.Create(file, seed: null));
            if (!file.Sweep.IsEmpty)
            {
                Snackbar.Add(LibraryText.NoSweep, Severity.Info);
            }
            else if (file.Repeat > 1)
            {
                Snackbar.Add(TextTemplate.Format(LibraryText.FirstSeed, file.Repeat), Severity.Info);
            }

            Navigation.NavigateTo(TextTemplate.Format("lab/{0}", Uri.EscapeDataString(session.Name)));
        });
        if (problem is not null)
        {
            ShowError(EditorText.NotRun, problem);
        }
    }

    private async Task SaveAsync(bool mayReplace)
    {
        _canReplaceExisting = false;
        if ((ChangeDeniedReason ?? FirstProblem) is { } reason)
        {
            ShowError(EditorText.NotSaved, reason);
            return;
        }

        try
        {
            var isSameScenario = Draft.ParseResult.File is { } file && Id == ScenarioEntry.UserSavedPrefix + file.Name;
            var entry = Library.Saved.Save(Draft.Text, mayReplace || isSameScenario);
            _errorMessage = null;
            Draft.MarkSaved();
            Snackbar.Add(TextTemplate.Format(EditorText.Saved, entry.Name), Severity.Success);
            await NavigateToSavedScenarioAsync(entry);
        }
        catch (SaveRejectedException exception)
        {
            _canReplaceExisting = Draft.ParseResult.File is { } file && Library.Saved.Find(file.Name) is not null;
            ShowError(EditorText.NotSaved, exception.Message);
        }
        catch (Exception ioException) when (ioException is IOException or UnauthorizedAccessException)
        {
            ShowError(EditorText.NotSaved, ioException.Message);
        }
    }

    private async Task NavigateToSavedScenarioAsync(ScenarioEntry entry)
    {
        if (entry.Id == Id)
        {
            return;
        }

        Drafts.Remove(Id);
        Drafts.Remove(entry.Id);
        await Task.WhenAll(BrowserDrafts.RemoveAsync(GetDraftKey(Id)), BrowserDrafts.RemoveAsync(GetDraftKey(entry.Id)));
        Navigation.NavigateTo(TextTemplate.Format("scenarios/{0}/edit", Uri.EscapeDataString(entry.Id)), replace: true);
    }

    private void Import(string text)
    {
        if (text.Length > SavedScenarioStore.MaxTextLength)
        {
            ShowImportError(
                TextTemplate.Format(EditorText.ImportTooLong, text.Length, SavedScenarioStore.MaxTextLength));
            return;
        }

        _errorMessage = null;
        Draft.Import(text);
    }

    private void ShowImportError(string message)
    {
        _canReplaceExisting = false;
        _errorMessage = message;
    }

    private void ShowError(string template, params object[] arguments) => _errorMessage = TextTemplate.Format(template, arguments);
}
