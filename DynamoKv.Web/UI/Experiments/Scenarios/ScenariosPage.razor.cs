using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using MudBlazor;

namespace DynamoKv.Web.UI.Experiments.Scenarios;

/// <summary>Browses and searches the scenario library, and lets the user run, edit or delete scenarios.</summary>
public sealed partial class ScenariosPage : IDisposable
{
    private const int PreviewCountPerTheme = 3;

    private readonly CancellationTokenSource _disposal = new();
    private bool _isLoading = true;
    private IReadOnlyList<ScenarioEntry> _entries = [];
    private IReadOnlyList<ScenarioTheme> _themes = [];
    private string _searchText = string.Empty;
    private string? _errorMessage;

    /// <summary>The theme to filter by, or null to show all themes.</summary>
    [SupplyParameterFromQuery(Name = "theme")]
    public string? Theme { get; set; }

    [Inject]
    private ScenarioLibrary Library { get; set; } = null!;

    [Inject]
    private HostingMode Hosting { get; set; } = null!;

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

    private string? RunDisabledReason => Registry.Main.Mode == SessionMode.Live ? LibraryText.LiveReason : null;

    private string? ChangeDeniedReason => Visitor.Current.GetDenialReason(AccessScope.Admin);

    private ScenarioTheme? SelectedTheme => _themes.FirstOrDefault(theme => theme.Id == Theme);

    private bool IsOverview => SelectedTheme is null && string.IsNullOrWhiteSpace(_searchText);

    private IReadOnlyList<ScenarioTheme> MatchingThemes => ScenarioTheme.GroupByTheme((SelectedTheme?.Entries ?? _entries).Where(entry => entry.MatchesSearch(_searchText)));

    /// <inheritdoc/>
    public void Dispose()
    {
        _disposal.Cancel();
        _disposal.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (!Hosting.HasServer)
        {
            // The browser parses the scenarios on the thread that also handles input.
            await Library.BuiltIn.PreloadAsync(_disposal.Token);
        }

        LoadScenarios();
        _isLoading = false;
    }

    private static string GetThemeUrl(ScenarioTheme theme) => TextTemplate.Format("scenarios?theme={0}", Uri.EscapeDataString(theme.Id));

    private void LoadScenarios()
    {
        _errorMessage = UserFacingErrors.Capture(() => _entries = Library.GetAll());
        if (_errorMessage is not null)
        {
            _entries = Library.BuiltIn.All;
        }

        _themes = ScenarioTheme.GroupByTheme(_entries);
    }

    private void RunScenario(ScenarioEntry entry) => RunAndReportError(() =>
    {
        var session = Runs.Open(() => Registry.Create(entry.ParseResult.File!, seed: null));
        Navigation.NavigateTo(TextTemplate.Format("lab/{0}", Uri.EscapeDataString(session.Name)));
    });

    private void DeleteScenario(ScenarioEntry entry) => RunAndReportError(() =>
    {
        Visitor.Current.RequireScopes(AccessScope.Admin);
        Library.Saved.Delete(entry.Name);
        LoadScenarios();
    });

    private void RunAndReportError(Action action)
    {
        if (UserFacingErrors.Capture(action) is { } problem)
        {
            Snackbar.Add(TextTemplate.Format(LibraryText.Failed, problem), Severity.Warning);
        }
    }
}
