using DynamoKv.Tests.Challenges;
using DynamoKv.Tests.Lessons;

namespace DynamoKv.Tests.Documents;

/// <summary>Checks the tables in the syllabus against the lesson and challenge files.</summary>
public sealed class SyllabusTests
{
    private const string LessonAddress = "http://localhost:8080/lessons/";
    private const string ChallengeAddress = "http://localhost:8080/challenges/";

    [Fact]
    public void Lists_every_lesson_in_order() => Assert.Equal(
        LessonFiles.Names.Select(LessonFiles.Load).OrderBy(lesson => lesson.Number)
            .Select(lesson => $"{lesson.Number} | [{lesson.Title}]({LessonAddress}{lesson.Id}) | {lesson.Minutes}"),
        ReadRows(LessonAddress, columns: 3));

    [Fact]
    public void Lists_every_challenge_with_its_lesson() => Assert.Equal(
        ChallengeFiles.Names.Select(ChallengeFiles.Load)
            .Select(challenge =>
                $"{LessonFiles.Load(challenge.Lesson!).Number} | [{challenge.Title}]({ChallengeAddress}{challenge.Id}) | "
                + $"{challenge.Level} | {(challenge.FixIt is null ? "Break it" : "Fix it")}")
            .Order(StringComparer.Ordinal),
        ReadRows(ChallengeAddress, columns: 4).Order(StringComparer.Ordinal));

    private static IEnumerable<string> ReadRows(string address, int columns) =>
        File.ReadLines(Repository.GetPath("docs/teach/syllabus.md"))
            .Where(line => line.StartsWith('|') && line.Contains(address, StringComparison.Ordinal))
            .Select(line => string.Join('|', line.Split('|').Skip(1).Take(columns)).Trim());
}
