using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;

namespace DynamoKv.Web.UI.Experiments.Gallery;

/// <summary>Shows a published experiment's plots, measured and published results, and downloads.</summary>
public sealed partial class PublishedExperimentPage
{
    private StoredExperiment? _storedExperiment;
    private IExperiment? _experiment;
    private ExperimentReport? _report;
    private IReadOnlyList<(string Name, string Address)>? _downloads;

    [Parameter]
    public long Id { get; set; }

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private bool IsQuick => _storedExperiment?.Definition == nameof(ExperimentSize.Quick);

    /// <inheritdoc/>
    protected override void Load()
    {
        var before = _storedExperiment;
        _storedExperiment = Scheduler?.Find(Id);
        if (_storedExperiment is { Kind: ExperimentKind.Scenario })
        {
            if (before?.Id != Id)
            {
                Navigation.NavigateTo(TextTemplate.Format("experiments/saved/{0}", Id), replace: true);
            }

            return;
        }

        if (_storedExperiment == before && _report is not null)
        {
            return;
        }

        _experiment = _storedExperiment is null ? null : Scheduler!.GetExperiment(_storedExperiment);
        _report = _storedExperiment is null ? null : Scheduler!.BuildReport(_storedExperiment);
        _downloads = null; // The cached downloads belong to the previous report.
    }

    // The files are small enough to embed as data URLs, so the server does not store them.
    private void PrepareDownloads() => _downloads =
    [
        ($"{_experiment!.Name}.csv", ToDataUrl("text/csv", Csv.ByteOrderMark + ReportText.VerdictsToCsv(_report!))),
        ($"{_experiment.Name}.json", ToDataUrl("application/json", ReportText.ToJson(_experiment, _report!))),
        .. _report!.Plots.Select((plot, index) => ($"{_experiment.Name}-{_report.NameOfPlot(index)}.svg", ToDataUrl("image/svg+xml", plot.ToSvg()))),
    ];

    private static string ToDataUrl(string type, string text) =>
        $"data:{type};charset=utf-8;base64,{Convert.ToBase64String(Encoding.UTF8.GetBytes(text))}";
}
