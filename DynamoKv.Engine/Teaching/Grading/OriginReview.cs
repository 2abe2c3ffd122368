using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Grading;

/// <summary>The reasons why a file may earn other points than its student saw.</summary>
/// <param name="UsesProduction">
/// True if the work runs features of the production profile. Only the plain profile keeps its results in every release.
/// </param>
internal sealed record OriginReview(SubmissionOrigin Origin, bool HasAssignmentChanged, bool UsesProduction)
{
    public static bool IsProduction(ScenarioFile scenario) =>
        scenario.Cluster.Features.ApplyTo(scenario.Cluster.Profile).Features != ProtocolFeatures.None;

    /// <summary>Returns the warnings that name the files to review.</summary>
    /// <param name="version">The version that grades the files.</param>
    public static IEnumerable<string> Summarize(IReadOnlyList<GradeRow> rows, string version)
    {
        if (ListFiles(rows.Where(row => row.Review is { HasAssignmentChanged: true })) is [_, ..] changed)
        {
            yield return "Warning: the assignment has changed since these files were downloaded, so their points may "
                + $"differ from what the students saw: {changed}. Review them, or grade with the handout.";
        }

        foreach (var group in rows.Where(row => row.Review?.IsFromOtherVersion(version) == true)
            .GroupBy(row => row.Review!.VersionName))
        {
            yield return $"Warning: these files use the production profile and come from {group.Key}, so their points "
                + $"in {version} may differ from what the students saw: {ListFiles(group)}. Review them, or grade with "
                + "the students' version.";
        }
    }

    /// <summary>Returns the flags for the file's row, each with a leading space.</summary>
    public string Flag(string version) =>
        (HasAssignmentChanged ? " Changed assignment: the student saw another edition." : "")
        + (IsFromOtherVersion(version) ? $" Other version: production work from {VersionName}." : "");

    private string VersionName => Origin.Version is { } known ? $"version {known}" : "an unknown version";

    private static string ListFiles(IEnumerable<GradeRow> rows) => string.Join(", ", rows.Select(row => row.File));

    private bool IsFromOtherVersion(string version) => UsesProduction && Origin.Version != version;
}
