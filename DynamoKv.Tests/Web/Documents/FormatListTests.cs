using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.UI.Course.Devices;

namespace DynamoKv.Tests.Documents;

/// <summary>Checks that docs/reference/formats.md lists the format versions that the code writes.</summary>
public sealed class FormatListTests
{
    public static TheoryData<string, int> CurrentVersions => new()
    {
        { "Replica database", SqliteSchema.CurrentVersion },
        { "Archive", ArchiveDatabase.SchemaVersion },
        { "Backup", BackupLineFormatter.FormatVersion },
        { "Wire protocol", WireVersions.Supported.Newest },
        { "Scenario", ScenarioFile.Language },
        { "Lesson", Lesson.Format },
        { "Challenge", Challenge.Format },
        { "Assignment", Assignment.Format },
        { "Submission", Submission.Format },
        { "Progress link", ProgressLink.Format },
        { "Sibling set", SiblingSetFormat.FormatVersion },
    };

    [Theory]
    [MemberData(nameof(CurrentVersions))]
    public void Documents_the_current_version_of_each_format(string format, int version) =>
        Assert.Contains(File.ReadLines(Repository.GetPath("docs/reference/formats.md")), line => line.StartsWith($"| {format} | {version} |", StringComparison.Ordinal));
}
