using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Web.UI.Experiments.Editing;

/// <summary>
/// A scenario that is being edited as text or through the form. The text is the source of truth: the form displays the
/// parsed text, and form edits are written back to the text. Not thread-safe; one page owns each draft.
/// </summary>
public sealed class ScenarioDraft
{
    private bool _isTextStale;

    public ScenarioDraft(string text) => Load(text);

    public string Text { get; private set; } = string.Empty;

    public ScenarioReading ParseResult { get; private set; } = new(null, []);

    /// <summary>The last successfully parsed scenario, which the form displays. Null if there is none.</summary>
    public ScenarioFile? FormModel { get; private set; }

    /// <summary>The text of <see cref="FormModel"/>.</summary>
    public string LastValidText { get; private set; } = string.Empty;

    /// <summary>False if the text has errors that must be fixed in the text editor.</summary>
    public bool IsFormEnabled => ParseResult.File is not null;

    /// <summary>Incremented on every text change except typing, which makes the editor reload the text.</summary>
    public int Revision { get; private set; }

    public string SavedText { get; private set; } = string.Empty;

    public bool HasUnsavedChanges => _isTextStale || Text != SavedText;

    /// <summary>Replaces the draft with text from a file or the library and marks the draft as saved.</summary>
    public void Load(string text)
    {
        (FormModel, LastValidText) = (null, string.Empty);
        Revision++;
        SetAndParseText(TextDecoding.WithLineFeeds(text));
        MarkSaved();
    }

    /// <summary>Replaces the text with the contents of an uploaded file without marking the draft as saved.</summary>
    public void Import(string text)
    {
        UpdateText(text);
        Revision++;
    }

    public void UpdateText(string text)
    {
        SetAndParseText(TextDecoding.WithLineFeeds(text));
    }

    /// <summary>
    /// Records that the editor's input was rejected. <see cref="Text"/> is then stale, and the scenario cannot be run
    /// or saved.
    /// </summary>
    public void RejectInput(ScenarioProblem problem)
    {
        ParseResult = new ScenarioReading(null, [problem]);
        _isTextStale = true;
    }

    /// <summary>Applies a form edit to the text. Does nothing while the form is disabled.</summary>
    public void ApplyFormEdit(Func<ScenarioFile, ScenarioFile> change)
    {
        if (!IsFormEnabled)
        {
            return;
        }

        var changed = change(FormModel!);
        var written = ScenarioWriter.Write(changed);
        var merged = YamlSectionMerger.Merge(
            Text, ScenarioWriter.Write(FormModel!), written, ScenarioMigration.ListOutdatedSections(FormModel!));
        // If merging changed the meaning, as happens with JSON, use the regenerated text.
        SetAndParseText(merged);
        if (ParseResult.File is not { } read || ScenarioWriter.Write(read) != written)
        {
            SetAndParseText(written);
        }

        Revision++;
    }

    public void MarkSaved() => SavedText = Text;

    private void SetAndParseText(string text)
    {
        Text = text;
        ParseResult = ScenarioReader.Read(text);
        FormModel = ParseResult.File ?? FormModel;
        LastValidText = ParseResult.File is null ? LastValidText : text;
        _isTextStale = false;
    }
}
