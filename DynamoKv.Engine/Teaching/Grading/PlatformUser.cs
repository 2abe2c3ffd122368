using System.Text.RegularExpressions;

namespace DynamoKv.Engine.Grading;

/// <summary>The student whom a course platform names in the path of a downloaded submission.</summary>
/// <param name="Id">The user ID in Canvas, or the participant number in Moodle.</param>
internal sealed partial record PlatformUser(string Name, string Id, bool IsCanvas)
{
    /// <summary>Reads the first part of the path that fits, because the student chooses the rest.</summary>
    public static PlatformUser? FromPath(string path) => NamePattern().Match(path) is { Success: true, Groups: var groups }
        ? new(groups["name"].Value, groups["id"].Value, groups["file"].Success)
        : null;

    // Moodle: "Ann Lee_101_assignsubmission_file". Canvas: "leeann_LATE_101_5001_week-3.yaml", where LATE is optional.
    [GeneratedRegex("(?:^|/)(?<name>[^_/]+)_(?:(?<id>[0-9]+)_assignsubmission_|(?:LATE_|late_)?(?<id>[0-9]+)_(?<file>[0-9]{3,})_[^/]+$)")]
    private static partial Regex NamePattern();
}
