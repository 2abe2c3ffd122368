// The page about writing lessons is that of the reader.
using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.Architecture;

namespace DynamoKv.Tests.Lessons;

public sealed class LessonReferenceTests
{
    // DYNAMOKV_REWRITE=1 writes it anew.
    [Fact]
    public void The_page_about_writing_lessons_is_that_of_the_reader()
    {
        var path = Repository.PathOf("docs/writing-lessons.md");
        if (Environment.GetEnvironmentVariable("DYNAMOKV_REWRITE") == "1")
        {
            File.WriteAllText(path, LessonReference.ToMarkdown());
        }

        Assert.Equal(LessonReference.ToMarkdown(), File.ReadAllText(path));
    }

    [Fact]
    public void The_lesson_to_copy_can_be_taken_from_its_first_step_to_its_last()
    {
        var reading = LessonFiles.Read(SmallestLesson.Text);
        Assert.Empty(reading.Problems);
        Assert.Empty(LessonTrial.Problems(reading.Lesson!));
    }

    [Theory]
    [InlineData("- `put_with_context`:")]
    [InlineData("- `bet`:")]
    [InlineData("- `put`:")]
    [InlineData("- `first_node`:")]
    [InlineData("- `mistakes` (")]
    [InlineData("| `captions[].says` |")]
    [InlineData("(scenario-language.md#by_hand)")]
    [InlineData("(scenario-language.md#workloadrequest)")]
    public void Every_part_of_the_format_stands_in_it(string expected) =>
        Assert.Contains(expected, LessonReference.ToMarkdown(), StringComparison.Ordinal);
}
