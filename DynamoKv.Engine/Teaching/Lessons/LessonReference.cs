using DynamoKv.Engine.Lessons.Grammar;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Lessons;

/// <summary>Generates docs/reference/lessons.md from the lesson grammar.</summary>
internal static class LessonReference
{
    private const string ScenarioPage = "scenario-language.md";

    public static string ToMarkdown()
    {
        var text = new StringBuilder(GrammarMarkdownWriter.JoinContinuedLines(Introduction))
            .Replace("{views}", GrammarMarkdownWriter.FormatKeywords(Lesson.ViewWords));
        (ScenarioValueCodec Shape, string Link)[] sections =
            [(StepGrammar.Step, "#steps"), (QuestionGrammar.Question, "#questions"), (LessonActionCodec.Instance, "#actions")];
        var tables = ScenarioReference.CreateWriter(
            text, ScenarioPage, sections.Select(section => (section.Shape.Mappings.First().Title, section.Link)));
        tables.WriteMapping("Lesson", LessonGrammar.File.Mappings.First());
        tables.WriteUnionCases(
            "Steps",
            "A lesson needs at least one step.",
            StepGrammar.Step);
        tables.WriteUnionCases(
            "Questions",
            "A `question` step specifies its question as `ask: { about: first_node, key: cart }`.",
            QuestionGrammar.Question);
        tables.WriteMapping("Actions", LessonActionCodec.Instance.Mappings.First(), actions: ("get", "wait"));
        var onCluster = GrammarMarkdownWriter.FormatKeywords(ManualActionGrammar.UntimedAction.Mappings.First().Fields.Select(word => word.Name));
        text.Append($"\nActions on the cluster use these [`by_hand`]({ScenarioPage}#by_hand) fields: {onCluster}.\n");
        tables.WriteUnionCases(
            "Checks",
            "A check is written as `{ see: blind_put, key: cart }`. An omitted filter, such as `key`, matches anything.",
            CheckGrammar.Check);
        return text.ToString();
    }

    private const string Introduction = """
        # Lesson format

        This page lists the fields of a lesson file. For an example and advice, see \
        [Writing lessons](../teach/writing-lessons.md).

        ## Types

        The tables use the [types](scenario-language.md#types) of the scenario reference, plus \
        [action](#actions), [check](#checks) and view. The views are {views}. In a table, `captions[].on` means \
        the field `on` in each item of `captions`.

        """;
}
