using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Computes the final results of an experiment page, with the baselines that its headline uses.</summary>
internal static class ExpectedPageResults
{
    public static SweepResults Run(ScenarioFile file)
    {
        var results = SweepResults.Run(file, TestContext.Current.CancellationToken);
        return results with { Cells = [.. results.Cells.Select(AddBaseline)] };
    }

    private static CellResults AddBaseline(CellResults cell)
    {
        if (PreviewBaselines.Plan(cell).File is not { } file)
        {
            return cell;
        }

        var runs = cell.Runs.Select(one => SweepCellRunner.Run(file, one.Seed, TestContext.Current.CancellationToken));
        var baseline = CellBaseline.Pool(runs.Select(run => (run.Impact!, run.Timeline!)));
        return cell with { Report = baseline.AddTo(cell.Report) };
    }
}
