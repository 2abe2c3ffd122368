using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page.Results;
using DynamoKv.Web.UI.Experiments.Page.Setup;
using MudBlazor;

namespace DynamoKv.Web.UI.Experiments.Page;

/// <summary>The experiment page. After a change, its URL contains the whole scenario.</summary>
public sealed partial class ExperimentPage : IDisposable
{
    /// <summary>The name of a scenario that is kept in the <see cref="ScenarioDraftCache"/> instead of the URL.</summary>
    public const string DraftName = "file";

    private const string NewName = "new";

    private ExperimentResultSource _results = null!;
    private ExperimentScheduler? _scheduler;
    private ExperimentDraft? _draft;
    private ExperimentExplanation _explanation = null!;
    private TextEditor? _editor;
    private ResultCharts? _charts;
    private (double From, double Until)? _selectedTime;
    private string? _loadedUrl;
    private string? _loadError;
    private string? _invalidDraftId;
    private bool _isUnchanged;
    private bool _showsYaml;
    private bool _isSetupOpen;

    /// <summary>The ID of a scenario in the library, or "new".</summary>
    [Parameter]
    public string? Name { get; set; }

    /// <summary>The ID of a saved experiment.</summary>
    [Parameter]
    public long? Id { get; set; }

    /// <summary>The compressed text of the scenario, which takes precedence over the name.</summary>
    [SupplyParameterFromQuery(Name = "file")]
    public string? LinkedText { get; set; }

    /// <summary>The numbers of the rows to draw, such as "1-3-5".</summary>
    [SupplyParameterFromQuery(Name = "rows")]
    public string? LinkedRows { get; set; }

    [CascadingParameter]
    public PageShell? Shell { get; set; }

    [Inject]
    private IServiceProvider Services { get; set; } = null!;

    [Inject]
    private ExperimentPreviews Previews { get; set; } = null!;

    [Inject]
    private ScenarioLibrary Library { get; set; } = null!;

    [Inject]
    private ScenarioDraftCache Drafts { get; set; } = null!;

    [Inject]
    private IVisitorAccessor Visitor { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private ISnackbar Snackbar { get; set; } = null!;

    private string Title => _draft!.File.Title is { Length: > 0 } title ? title : ValueWords.Capitalize(_draft.File.Name.Replace('-', ' '));

    private string? Explanation => _explanation.Text;

    private int FinishedSeeds => _results.IsOutdated ? 0 : _results.Outcome?.Results.Seeds ?? 0;

    private bool IsMeasuringBaselines => _results.IsRunning && FinishedSeeds > 0 && FinishedSeeds >= _draft?.File.Repeat;

    private bool IsUnlinked => _invalidDraftId is null && _loadedUrl == GetUrl(null, DraftName, null);

    private string? SaveDeniedReason => Visitor.Current.GetDenialReason(AccessScope.Admin)
        ?? (_draft?.Source.ParseResult.File is null ? ExperimentPageText.SaveInvalid : null);

    /// <inheritdoc/>
    public void Dispose() => _results.Dispose();

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _scheduler = Services.GetService<ExperimentScheduler>();
        _results = new ExperimentResultSource(Previews, _scheduler, () => _ = InvokeAsync(() =>
        {
            _results.Update();
            StateHasChanged();
        }));
    }

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        // The query changes before the route, so the parameters briefly mix two URLs.
        var url = GetUrl(Id, Name, LinkedText);
        if (url == _loadedUrl || !IsCurrentPath(url.Split('?')[0]))
        {
            return;
        }

        (_loadedUrl, _draft, _loadError, _invalidDraftId) = (url, null, ExperimentPageText.NotFound, null);
        _selectedTime = null;
        _results.Dispose();
        try
        {
            Load();
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException)
        {
            _loadError = exception.Message;
        }
    }

    private static string GetUrl(long? id, string? name, string? text) => id is not null
        ? TextTemplate.Format("experiments/saved/{0}", id)
        : $"experiments/{Uri.EscapeDataString(name ?? NewName)}{(text is null ? "" : $"?file={Uri.EscapeDataString(text)}")}";

    private bool IsCurrentPath(string path) =>
        string.Equals(Navigation.GetCurrentPath().Trim('/'), path, StringComparison.OrdinalIgnoreCase);

    private void Load()
    {
        var stored = Id is { } id && _scheduler?.Find(id) is { Kind: ExperimentKind.Scenario } found ? found : null;
        var entry = Id is null && LinkedText is null && Name is not (null or NewName or DraftName) ? Library.Find(Name) : null;
        var text = Id is not null ? stored?.Definition
            : LinkedText is not null ? ExperimentLink.Read(LinkedText)
            : Name switch { NewName => NewExperiment.Text, DraftName => Drafts.Find(DraftName)?.Text, _ => entry?.Text };
        if (text is null)
        {
            return;
        }

        var source = new ScenarioDraft(text);
        if (source.ParseResult.Problems is [var problem, ..])
        {
            (_loadError, _invalidDraftId) = (problem.ToString(), DraftName);
            KeepDraft(text);
            return;
        }

        var isBundled = entry?.Origin == ScenarioOrigin.BuiltIn || text == NewExperiment.Text;
        var seeds = entry?.Folder == PrecomputedRuns.LibraryFolder ? PrecomputedRuns.Seeds : Previews.DefaultSeeds;
        if (isBundled && source.FormModel!.Repeat is var repeat && (repeat == 1 || repeat > seeds))
        {
            source.ApplyFormEdit(file => file with { Repeat = seeds });
        }

        (_draft, _isUnchanged) = (new ExperimentDraft(source, OnChanged), entry is not null);
        _explanation = ExperimentExplanation.Open(_draft.File, entry is null ? Library.BuiltIn.All : [entry]);
        _results.SelectRows(DrawnRowChoice.Parse(LinkedRows));
        _results.Show(_draft.File, stored?.Id);
    }

    private void OnChanged()
    {
        _isUnchanged = false;
        _explanation.Update(_draft!.File);
        _results.Compute(_draft.File);
        var link = ExperimentLink.Create(_draft.Source.Text);
        if (link is null)
        {
            KeepDraft(_draft.Source.Text);
        }

        _loadedUrl = link is null ? GetUrl(null, DraftName, null) : GetUrl(null, NewName, Uri.UnescapeDataString(link.Split('=', 2)[1]));
        UpdateAddress();
        StateHasChanged();
    }

    private void ToggleRow(int row)
    {
        _results.SelectRows(DrawnRowChoice.Toggle(_results.Outcome!.DrawnRows, row));
        UpdateAddress();
    }

    private void UpdateAddress()
    {
        var rows = new Dictionary<string, object?> { ["rows"] = DrawnRowChoice.Format(_results.SelectedRows) };
        Navigation.NavigateTo(Navigation.GetUriWithQueryParameters(_loadedUrl!, rows), replace: true);
    }

    private void KeepDraft(string text)
    {
        Drafts.Remove(DraftName);
        Drafts.GetOrCreate(DraftName, () => text);
    }

    private void RestoreUnlinkedText(string text)
    {
        KeepDraft(text);
        Load();
    }

    private void OnTextTyped(string text)
    {
        _draft!.Source.UpdateText(text);
        if (_draft.Source.ParseResult.File is not null)
        {
            OnChanged();
        }
    }

    private void ToggleYaml() => (_showsYaml, _isSetupOpen) = (!_showsYaml, !_showsYaml);

    private void AddSeeds()
    {
        var isUnchanged = _isUnchanged;
        if (_draft!.Apply(_draft.File with { Repeat = _draft.File.Repeat + Previews.DefaultSeeds }) is { } error)
        {
            Snackbar.Add(error, Severity.Warning);
        }

        _isUnchanged = isUnchanged;
    }

    private void Save()
    {
        try
        {
            if (SaveDeniedReason is null)
            {
                Navigation.NavigateTo(GetUrl(_scheduler!.Enqueue(_draft!.File.Name, ExperimentKind.Scenario, _draft.Source.Text), null, null));
            }
        }
        catch (ExperimentRefusedException refused)
        {
            Snackbar.Add(refused.Message, Severity.Warning);
        }
    }
}
