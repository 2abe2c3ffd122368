using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.UI.Experiments;

/// <summary>Starts experiments and lists their results.</summary>
public sealed partial class ExperimentsPage
{
    private static readonly ImmutableArray<IExperiment> PublishedExperiments = PublishedResults.Of(ExperimentSize.Quick);

    // The default is the fastest experiment that produces a verdict.
    private string _selectedOption = $"p:{PublishedExperiments.First(experiment => experiment is ExponentialForm).Name}";
    private ExperimentSize _size = ExperimentSize.Quick;
    private string? _errorMessage;

    [Inject]
    private ScenarioLibrary Library { get; set; } = null!;

    private IReadOnlyList<ScenarioEntry> Scenarios { get; set; } = [];

    private bool IsPublishedSelected => _selectedOption[0] == 'p';

    private (string Heading, IEnumerable<(string Value, string Title)> Options)[] OptionGroups =>
    [
        (ExperimentText.Published, PublishedExperiments.Select(published => ($"p:{published.Name}", published.Title))),
        (ExperimentText.BuiltIn, Scenarios.Where(entry => entry.IsExperiment).Select(ToOption)),
        (ExperimentText.Scenario, Scenarios.Where(entry => !entry.IsExperiment).Select(ToOption)),
    ];

    private string SelectedClaim => IsPublishedSelected
        ? PublishedExperiments.First(experiment => experiment.Name == _selectedOption[2..]).Claim
        : Scenarios.FirstOrDefault(entry => entry.Id == _selectedOption[2..])?.ParseResult.File?.Summary ?? "";

    private IReadOnlyList<ExperimentTableRow> Rows { get; set; } = [];

    /// <inheritdoc/>
    protected override void Load()
    {
        if (Scheduler is not { } scheduler)
        {
            return;
        }

        Scenarios = Scenarios.Count > 0 ? Scenarios : [.. Library.GetAll().Where(entry => entry.ParseResult.File is not null)];
        Rows = [.. scheduler.GetAll().Select(stored => ExperimentTableRow.Create(stored, scheduler))];
    }

    private static (string Value, string Title) ToOption(ScenarioEntry entry) => ($"s:{entry.Id}", entry.Title);

    private void StartExperiment()
    {
        if (ChangeDeniedReason is { } reason)
        {
            _errorMessage = reason;
            return;
        }

        try
        {
            _errorMessage = null;
            var name = _selectedOption[2..];
            if (IsPublishedSelected)
            {
                Scheduler!.Enqueue(name, ExperimentKind.Published, _size.ToString());
            }
            else
            {
                Scheduler!.Enqueue(name, ExperimentKind.Scenario, Scenarios.Single(entry => entry.Id == name).Text);
            }
        }
        catch (ExperimentRefusedException exception)
        {
            _errorMessage = exception.Message;
        }
    }
}
