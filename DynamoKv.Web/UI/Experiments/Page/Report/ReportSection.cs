using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>The results of one scenario in a <see cref="ReportPage"/>.</summary>
/// <param name="Text">The text of the scenario file.</param>
/// <param name="Conclusion">Null for a scenario without a workload.</param>
internal sealed record ReportSection(ScenarioFile File, string Text, ExperimentReport Report, Conclusion? Conclusion)
{
    /// <summary>The headers and rows of the table to show if there is no conclusion.</summary>
    public IReadOnlyList<string[]> Metrics { get; init; } = [];

    public bool IsReal { get; init; }

    /// <summary>The base address of the manual. The default is that of the simulator on the reader's machine.</summary>
    public Uri Server { get; init; } = new("http://localhost:8080/");

    /// <summary>The preformatted summary of the real runs, if any.</summary>
    public string RealRunSummary { get; init; } = "";

    public string Title => File.Title.Length > 0 ? File.Title : File.Name;

    /// <summary>The cells that have runs, in sweep order.</summary>
    public ImmutableArray<SweepCell> Cells => [.. Report.Cells.Select(cell => cell.Impact!.Cell)];

    /// <summary>The sentences about the clients, recovery and the protocol.</summary>
    public ImmutableArray<string> Assumptions => RunAssumptions.Describe(Report, IsReal);

    /// <summary>Creates the section for the runs that the experiment page has finished.</summary>
    /// <param name="explanation">The explanation that the page shows, which is null after an edit.</param>
    public static ReportSection Create(SweepResults results, string text, string? explanation)
    {
        ulong[] seeds = [.. results.Cells.SelectMany(cell => cell.Runs).Select(run => run.Seed).Distinct().Order()];
        var report = SweepReportBuilder.Build([.. results.Cells.Select(one => (one.Cell, one.Runs))], seeds, []);
        return new(results.File with { Explanation = explanation ?? "" }, text, report, results.Conclude());
    }

    /// <summary>Returns the name of each cell in the tables and charts.</summary>
    public ImmutableArray<string> ListRowNames()
    {
        var names = new CellNames(Cells);
        return [.. Cells.Select((cell, index) => cell.Values.IsEmpty ? "All runs" : names.GetName(index))];
    }
}
