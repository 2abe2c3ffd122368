using System.Text.RegularExpressions;

namespace DynamoKv.Engine.Assignments;

/// <summary>What a student's page scored the work with. Students can edit it, so it earns no points.</summary>
/// <param name="Version">The version of DynamoKv, or null if the file does not record one.</param>
/// <param name="AssignmentHash">The result of <see cref="AssignmentHasher"/>, or null if the file has none.</param>
internal sealed partial record SubmissionOrigin(string? Version, string? AssignmentHash)
{
    private const string CommentPrefix = "# dynamokv_version: ";
    private const string VersionSyntax = "[0-9][0-9A-Za-z.-]{0,39}";

    public static SubmissionOrigin Unknown { get; } = new(null, null);

    /// <summary>An exported scenario records its version in a comment, so that every release still opens it.</summary>
    public static string FormatScenarioComment(string version) => $"{CommentPrefix}{version}\n";

    public static SubmissionOrigin FromScenario(ReadOnlySpan<byte> content) =>
        CommentPattern().Match(TextDecoding.Preview(content)) is { Success: true } comment
            ? new(comment.Groups[1].Value, null)
            : Unknown;

    /// <summary>Drops a malformed version, because the grade sheet quotes it.</summary>
    public static SubmissionOrigin FromFields(string? version, string? assignmentHash) =>
        new(version is not null && VersionPattern().IsMatch(version) ? version : null, assignmentHash);

    public bool HasAssignmentChanged(Assignment assignment) =>
        AssignmentHash is not null && AssignmentHash != AssignmentHasher.Hash(assignment);

    [GeneratedRegex("^" + CommentPrefix + "(" + VersionSyntax + ")", RegexOptions.Multiline)]
    private static partial Regex CommentPattern();

    [GeneratedRegex("^" + VersionSyntax + @"\z")]
    private static partial Regex VersionPattern();
}
