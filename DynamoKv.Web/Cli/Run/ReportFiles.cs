using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.UI.Experiments.Page.Report;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Writes the reports of a results folder.</summary>
internal static class ReportFiles
{
    /// <summary>Writes the page that covers every scenario in the folder.</summary>
    public static void WritePage(string folder, RunSweeps sweeps)
    {
        var texts = ScenarioSource.ReadAll(folder).DistinctBy(source => source.File.Name)
            .ToDictionary(source => source.File.Name, source => TextDecoding.Decode(source.Bytes));
        var conclusions = sweeps.Conclude().ToDictionary(one => one.Scenario, one => one.Conclusion);
        var cells = RunTable.GroupByCell(sweeps.Records, sweeps).ToLookup(cell => cell.Runs[0].Scenario);
        var sections =
            from one in sweeps.Reports
            let name = one.File.Name
            select new ReportSection(one.File, texts[name], one.Report, conclusions.GetValueOrDefault(name))
            {
                Metrics = RunTable.Build(cells[name]).Rows,
                IsReal = cells[name].Any(cell => cell.Runs[0].Real is not null),
                RealRunSummary = RealRunTable.Format([.. cells[name]]).Trim(),
            };
        AtomicFile.Write(Path.Combine(folder, ReportPage.FileName), ReportPage.Render([.. sections]));
    }

    /// <summary>Lists the figures that earlier commands wrote, so that new runs do not leave them outdated.</summary>
    public static IEnumerable<string> ListFigures(string folder) =>
        from source in ScenarioSource.ReadAll(folder)
        from path in Directory.GetFiles(folder, $"{source.File.Name}-*.svg").Order(StringComparer.Ordinal)
        select Path.GetFileNameWithoutExtension(path)[(source.File.Name.Length + 1)..];

    /// <summary>Writes the tables and plots of one experiment or scenario to files that start with its name.</summary>
    public static void Write(string folder, IExperiment experiment, ExperimentReport report)
    {
        var name = experiment.Name;

        // A scenario can be a JSON file, and the user's own file may be in this folder.
        var jsonPath = Path.Combine(folder, $"{name}.json");
        var isTaken = name == "manifest" || (File.Exists(jsonPath) && ScenarioSource.Read(jsonPath) is not null);
        AtomicFile.Write(
            isTaken ? Path.Combine(folder, $"{name}-report.json") : jsonPath,
            stream => ReportText.WriteJson(stream, experiment, report));
        WriteFile(".md", ReportText.ToMarkdown(experiment, report));
        if (report.Cells.IsEmpty)
        {
            var isReserved = name is "results" or "means" or "timeline" or "periods" or "impact" or "nodes";
            WriteFile(isReserved ? "-report.csv" : ".csv", ReportText.VerdictsToCsv(report));
        }
        else
        {
            WriteFile("-runs.csv", SweepTables.Runs(name, report.Cells));
            WriteFile("-means.csv", SweepTables.Means([(name, report.Cells)]));
            WriteFile("-verdicts.csv", ReportText.VerdictsToCsv(report));
        }

        for (var index = 0; index < report.Plots.Length; index++)
        {
            WriteFile($"-{report.NameOfPlot(index)}.svg", report.Plots[index].ToSvg());
        }

        void WriteFile(string suffix, string content) => AtomicFile.Write(Path.Combine(folder, name + suffix), content);
    }
}
