using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Lessons;

namespace DynamoKv.Tests.Scenarios.Library;

/// <summary>Tests what a link or a lesson gets for a scenario's name, with and without the format's suffix.</summary>
public sealed class NamedScenarioTests
{
    private static readonly Dictionary<string, string> Texts = Directory
        .EnumerateFiles(Repository.GetPath("scenarios"), "*.yaml", SearchOption.AllDirectories)
        .Where(path => Path.GetFileName(Path.GetDirectoryName(path)) is not ("lessons" or "lectures" or "challenges"))
        .ToDictionary(path => Path.GetFileNameWithoutExtension(path), path => File.ReadAllText(path));

    public static TheoryData<string> Names => [.. Texts.Keys.Order(StringComparer.Ordinal)];

    [Slow]
    [Theory]
    [MemberData(nameof(Names))]
    public void Both_forms_of_a_name_give_the_expected_verdicts(string name)
    {
        foreach (var reference in ScenarioMigration.ListReferences(name))
        {
            var file = Resolve(reference)! with { Repeat = 1, Sweep = [] };

            Assert.Equal(name, file.Name);
            if (!file.Assertions.IsEmpty)
            {
                var outcome = ScenarioRunner.RunToEnd(file, file.Seed);
                Assert.True(outcome.IsAsExpected, $"{reference}:\n{string.Join('\n', outcome.Verdicts)}");
            }
        }
    }

    [Theory]
    [InlineData("a-full-disk", 1, "rejects the writes")]
    [InlineData("a-full-disk.2", 2, "Requests keep succeeding")]
    public void A_lesson_gets_the_summary_and_the_defaults_of_one_format(string reference, int format, string summary)
    {
        var text = SmallestLesson.Text;
        var start = text.IndexOf("scenario:\n", StringComparison.Ordinal);
        var end = text.IndexOf("steps:", StringComparison.Ordinal);

        var (lesson, _) = LessonReader.Read($"{text[..start]}scenario: {reference}\n{text[end..]}", Resolve);

        Assert.Equal(format, lesson!.Scenario.Version);
        Assert.Contains(summary, lesson.Scenario.Summary, StringComparison.Ordinal);
    }

    private static ScenarioFile? Resolve(string reference) =>
        ScenarioMigration.ReadReference(reference, name => Texts.GetValueOrDefault(name));
}
