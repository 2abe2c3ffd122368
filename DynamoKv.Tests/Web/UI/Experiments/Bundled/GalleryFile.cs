using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Web.UI.Experiments;

namespace DynamoKv.Tests.UI.Experiments.Bundled;

/// <summary>Generates the data file that lists the gallery's cards.</summary>
internal static class GalleryFile
{
    public const string Path = "DynamoKv.Web/UI/Experiments/Gallery/gallery.tsv";
    public const string RewriteCommand = "DYNAMOKV_REWRITE=1 dotnet test --filter BundledExperimentTests";

    private const string FigureEight = "partition-strategies";

    /// <summary>It has nothing to plot. The Scenarios list shows the same story as figure-three.</summary>
    private const string FigureThree = "figure-3";

    public static ExperimentReport FigureEightReport => field ??= Run(PublishedResults.Find(FigureEight, ExperimentSize.Quick)!);

    public static string Generate()
    {
        var paper = Describe(GallerySection.Paper, "paper").ToList();
        paper.Insert(paper.FindIndex(row => row.Contains("Figure 6")) + 1,
        [
            nameof(GallerySection.Paper), $"published/{FigureEight}", "Three ways to partition the ring", "Figure 8",
            .. GalleryThumbnail.Draw(FigureEightReport.Plots[0]),
        ]);
        string[][] rows =
        [
            [$"# Section, name, title, summary, fault band and lines. To update this file, run: {RewriteCommand}"],
            .. Describe(GallerySection.Questions, "questions"),
            .. paper,
            .. PublishedResults.Of(ExperimentSize.Quick).Where(one => one.Name is not (FigureEight or FigureThree))
                .Select(one => new[] { nameof(GallerySection.Published), $"published/{one.Name}", one.Title, one.Claim }),
            .. Describe(GallerySection.Sweeps, "experiments"),
        ];
        return string.Concat(rows.Select(fields => string.Join('\t', fields) + "\n"));
    }

    private static IEnumerable<string[]> Describe(GallerySection section, string folder) =>
        BundledExperiment.All.Where(one => one.Folder == folder).Select(one => (string[])
        [
            section.ToString(), one.Scenario.Name, one.Scenario.Title, one.Scenario.Summary,
            .. section == GallerySection.Sweeps ? [] : GalleryThumbnail.Draw(one),
        ]);

    private static ExperimentReport Run(IExperiment experiment) => experiment.Conclude(experiment.Parts.ToDictionary(
        part => part.Number, part => experiment.Run(part, TestContext.Current.CancellationToken)));
}
