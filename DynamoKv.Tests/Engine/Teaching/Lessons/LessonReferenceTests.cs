// Checks that docs/reference/lessons.md matches the reference generated from the lesson parser.
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Grammar;
using DynamoKv.Engine.Scenarios.Grammar;

namespace DynamoKv.Tests.Lessons;

public sealed class LessonReferenceTests
{
    // Set DYNAMOKV_REWRITE=1 to regenerate the page.
    [Fact]
    public void Reference_page_matches_the_grammar()
    {
        var path = Repository.GetPath("docs/reference/lessons.md");
        if (Environment.GetEnvironmentVariable("DYNAMOKV_REWRITE") == "1")
        {
            File.WriteAllText(path, LessonReference.ToMarkdown());
        }

        Assert.Equal(LessonReference.ToMarkdown(), File.ReadAllText(path));
    }

    // A keyword counts only as a code span of its own, because its use in an example does not explain it.
    [Fact]
    public void Manual_names_every_keyword_of_the_lesson_grammar()
    {
        // The lesson's schema omits checks, which are recursive. Scenario keywords have their own schema.
        var keywords = FindKeywords(LessonGrammar.File.BuildJsonSchema())
            .Concat(FindKeywords(CheckGrammar.Check.BuildJsonSchema())).ToHashSet();
        var linked = FindKeywords(ScenarioGrammar.File.BuildJsonSchema());

        Assert.Superset(new HashSet<string> { "about", "see", "first_node", "views_then", "staleness" }, keywords);
        Assert.Empty(keywords.Except(FindNamedKeywords("docs/reference/lessons.md")).Except(linked));
    }

    [Fact]
    public void Guide_shows_the_template_lesson() => Assert.Contains(
        string.Concat(SmallestLesson.Text.ReplaceLineEndings("\n").Split('\n').Select(line => $"    {line}\n")),
        File.ReadAllText(Repository.GetPath("docs/teach/writing-lessons.md")),
        StringComparison.Ordinal);

    [Fact]
    public void Template_lesson_plays_from_start_to_finish()
    {
        var reading = LessonFiles.Parse(SmallestLesson.Text);
        Assert.Empty(reading.Problems);
        Assert.Empty(LessonTrial.FindProblems(reading.Lesson!, TestContext.Current.CancellationToken));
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
    public void Reference_covers_every_part_of_the_lesson_format(string expected) =>
        Assert.Contains(expected, LessonReference.ToMarkdown(), StringComparison.Ordinal);

    /// <summary>Returns the names in code spans such as `about`, `shows.key` and `captions[].on`.</summary>
    private static IEnumerable<string> FindNamedKeywords(string page) =>
        Regex.Matches(File.ReadAllText(Repository.GetPath(page)), @"`([\w.\[\]]+)`")
            .Select(span => span.Groups[1].Value).SelectMany(path => path.Split('.', '[', ']').Append(path));

    /// <summary>Returns the field names and enumerated values in a JSON Schema.</summary>
    private static IEnumerable<string> FindKeywords(JsonNode? schema) => schema switch
    {
        JsonArray alternatives => alternatives.SelectMany(FindKeywords),
        JsonObject members => members.SelectMany(member => member.Key switch
        {
            "properties" => member.Value!.AsObject().SelectMany(field => FindKeywords(field.Value).Append(field.Key)),
            "enum" => member.Value!.AsArray().Select(value => value!.ToString()),
            "const" => [member.Value!.ToString()],
            _ => FindKeywords(member.Value),
        }),
        _ => [],
    };
}
