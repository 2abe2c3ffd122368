using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.RunRecords.Comparing;
using DynamoKv.Web.Sessions.Comparisons;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Interop;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>Compares a recorded real run with another run, once. Give it a new key to compare again.</summary>
public sealed partial class RecordingComparisonView : IDisposable
{
    private readonly ComponentLifetime _lifetime = new();
    private RunSetComparison? _comparison;
    private RunLabels _labels = new("", "");
    private string? _error;

    [Parameter, EditorRequired]
    public IClusterSession First { get; set; } = null!;

    [Parameter, EditorRequired]
    public IClusterSession Second { get; set; } = null!;

    /// <inheritdoc/>
    public void Dispose()
    {
        _lifetime.Cancel();
        _lifetime.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync() => _error = await UserFacingErrors.CaptureAsync(async () =>
    {
        _comparison = await RecordingComparison.CompareAsync(First, Second, _lifetime.Token);
        _labels = RunLabels.Of(First, Second);
    });

    private string GetLabel(IRunInfo run) => RunLabels.AddName(run, run == First ? _labels.First : _labels.Second);

    private static string GetOperationUrl(IClusterRun run, HistoryRow? row) =>
        row is null ? PageUrl.GetLabUrl(run) : RunComparisonView.BuildOperationUrl(run, row);

    private static string Choose(bool? answer, string yes, string no, string unknown) =>
        answer is { } known ? (known ? yes : no) : unknown;

    private static string FormatVerdict(RunSet runs, AssertionAgreement assertion) =>
        runs.Records[0].Verdicts.FirstOrDefault(one => one.Id == assertion.Id && one.Kind == assertion.Kind) switch
        {
            null => CompareText.NotChecked,
            { Outcome: "pass" } verdict => TextTemplate.Format("✓ {0}: {1}", CompareText.Pass, verdict.Sentence),
            { Outcome: "fail" } verdict => TextTemplate.Format("✗ {0}: {1}", CompareText.Fail, verdict.Sentence),
            var verdict => TextTemplate.Format("? {0}: {1}", CompareText.VerdictUnknown, verdict.Sentence),
        };
}
