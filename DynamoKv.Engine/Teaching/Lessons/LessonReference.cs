using DynamoKv.Engine.Lessons.Grammar;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Grammar;

namespace DynamoKv.Engine.Lessons;

/// <summary>Generates docs/teach/writing-lessons.md from the lesson grammar.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LessonReference
{
    private const string ScenarioPage = "../reference/scenario-language.md";

    public static string ToMarkdown()
    {
        var example = string.Concat(SmallestLesson.Text.ReplaceLineEndings("\n").Split('\n').Select(line => $"    {line}\n"));
        var text = new StringBuilder(GrammarMarkdownWriter.JoinContinuedLines(Introduction))
            .Replace("{example}\n", example)
            .Replace("{views}", GrammarMarkdownWriter.FormatKeywords(Lesson.ViewWords));
        var tables = ScenarioReference.CreateWriter(
            text, ScenarioPage,
            [(StepGrammar.Step, "#steps"), (QuestionGrammar.Question, "#questions"), (LessonActionCodec.Instance, "#actions")]);
        tables.WriteMapping("Lesson", LessonGrammar.File.Mappings.First());
        tables.WriteUnionCases(
            "Steps",
            "A lesson starts with a `hook`, ends with a `sandbox` and an optional `recap`, and needs at least one `bet`, `do` and `point` in between.",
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
        # Writing lessons

        A lesson is a YAML file that contains a [scenario](../reference/scenario-language.md) and steps that guide a student \
        through it. No programming is needed.

        1. Open `/lessons/edit` and adapt the example below. The editor shows errors and a preview as you type.
        2. Press *Test lesson*. This verifies that the `good` and `reveal` actions complete their steps, that no \
        check passes too early, and that each mistake triggers its own feedback. The test suite runs the same checks \
        on every lesson in the repository.
        3. Press *Save* to publish the lesson on the server, where you can [teach](run-a-class.md), edit or delete it. \
        With authentication enabled, this requires the `admin` scope. While a class is open, only \
        [its teacher](protect-a-class.md#protect-answers-and-lessons) can use the editor.

        Press *Play* to take the lesson as a student would. This also works on [the static site](static-site.md), which \
        cannot save lessons. To share a lesson without a server, download it, and let students select \
        *Open a lesson file* on the Lessons page, or include it in an [assignment](../reference/assignments.md). A lesson that is \
        played from a file or an assignment does not count toward a class's results.

        To change a lesson, select *Edit* on its card or its answer sheet, and save it under the same `id`. Students \
        get the new version the next time that they open the lesson. Saving a built-in lesson stores a copy that \
        takes its place, and deleting the copy restores the original. If the `id` belongs to a lesson that you did \
        not open, or that has changed since you opened it, the editor asks before it replaces that lesson.

        To ship a lesson with the program, put it in `scenarios/lessons/` as `<id>.yaml` and restart the server. An invalid \
        file is listed with its error and does not affect other lessons.

        ## Example

        {example}

        ## Structure of a lesson

        Start with a problem, let the naive solution fail, and then introduce the mechanism by its textbook name.

        1. A **watch step** (`hook`) shows one moment. Use as many as you need, anywhere in the lesson.
        2. A **prediction** (`bet`) asks what will happen, then plays the `reveal` actions. Give feedback for every \
        answer. For a wrong answer, explain why it is tempting and why it is wrong.
        3. A **task** (`do`) lets the student act until `check` passes. List a solution in `good` and common errors \
        in `mistakes`.
        4. An optional **question** (`question`) is generated from the run. In `ask`, the `about` field selects \
        [what it asks](#questions). Views that would reveal the answer are hidden until the student responds.
        5. A **point** explains the relevant part of the Dynamo paper in your own words.
        6. A **sandbox** unlocks all controls and suggests experiments.
        7. An optional **recap** defines the lesson's terms, lists its sources and links to the next lesson.

        ## Time in a lesson

        Every step starts from the reference run, in which all earlier steps were played with their `play`, `reveal` \
        and `good` actions. Every student therefore sees the same picture. Write the text for the moment at which \
        the run stops.

        | Step | When time runs |
        |---|---|
        | `hook` | Until its `play` actions end, or for the time in `lasts`. With `lasts: 0s`, the picture is still. |
        | `bet` | After the student answers, until the `reveal` actions end. |
        | `do` | While the student's action plays out, or when the student advances time. |
        | `question`, `point`, `recap` | Never. |

        A request action ends when the client receives the response, so messages to slower replicas are still in \
        flight. Add a `wait` action to let them arrive.

        ## Keep the text and the picture consistent

        Name things, and do not describe their color, shape or position. The ring labels each key that a step's text \
        or question writes as `code`, and outlines each node that they name. If they mention a token or a range, and \
        each node has one token, the ring outlines those nodes' tokens too. Captions describe only the step's key, \
        the nodes that it names, and faults. Clients' contexts appear only in a sandbox and in steps that use the \
        word "context". A client other than the latest one appears only if the step names it, and so does a node that has left the ring.

        Once the background clients have started, the `staleness` plot omits the reads before `workload.start`.

        A request in `play` or `reveal` without `as` uses the student's context, but is labeled "Client". Only the \
        requests of a task or a sandbox are labeled "You".

        A step can declare what its picture must show. `picture` applies when the run has stopped, before any \
        answer. `picture_then` applies after the answer or the `good` actions. Both list case-sensitive fragments of \
        the picture's visible text and accessible labels.

        *Test lesson* does not check these declarations. The test suite checks them for the lessons in \
        `scenarios/lessons/`, by rendering the lesson page at every step. It also requires each of those steps to \
        have a declaration and at most 65 words, and each key and node that a step names to be in its picture. \
        In other lessons, declarations are optional.

        To find fragments to declare, write the text of every picture to one file per lesson:

            DYNAMOKV_PICTURE_TEXT=/tmp/pictures dotnet test --filter LessonPictureTests

        ## Tips

        - Keep a step to about 60 words, including its question, and explain each new term where it first appears.
        - Put text in quotes, because colons have a meaning in YAML. Separate paragraphs with a blank line.
        - Make the views match the text. For example, `shows: { key: "cart:eva", node: D, with: C }` selects a key, \
        a node and a second node to compare it with.
        - Show only what the step needs. `shows: { tokens: false }` hides the ring until you introduce it, and \
        `shows: { owners: false }` hides the list of shares again.
        - A node's name gets a disc in the node's color, except in `code` and *emphasis*. If a sentence starts with \
        node A, write "Node A", so that the name is not mistaken for the article.
        - To see a key's preference list, enter the key in the *Key* field on any page of a run.
        - The `reveal` and `good` actions are not secret. Students can see them after a prediction or three failed \
        attempts.
        - Keep a step's `id` when you edit a lesson. Saved progress refers to it, so you can insert steps safely.

        ## Types

        The tables use the [notation and types](../reference/scenario-language.md#types) of the scenario reference, plus \
        [action](#actions), [check](#checks) and view. The views are {views}.

        """;
}
