using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Grammar;
using DynamoKv.Engine.Practice;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Assignments;

/// <summary>Defines the syntax of an assignment file.</summary>
internal static class AssignmentGrammar
{
    public const string VersionField = "dynamokv_assignment";

    private const int MaxPoints = 1000;

    private const string LessonRemedy =
        "write it inline. If you saved the lesson on a server, open this file on that server's Teach page, "
        + "and use the handout that it offers";

    private static readonly MappingFieldFactory<Assignment> Fields = new(new Assignment());
    private static readonly MappingFieldFactory<ItemDraft> ItemFields = new(new ItemDraft());

    private static readonly ScenarioValueCodec<decimal> Points = ScalarCodecs.CustomString(
        "number", $"a number from 0 to {MaxPoints} with at most two decimal places",
        text => (decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var points)
            && points <= MaxPoints && points.Scale <= 2, points),
        points => points.ToString(CultureInfo.InvariantCulture));

    private static readonly ScenarioValueCodec<PracticeTopic> Topic =
        ScalarCodecs.Choice([.. PracticeTopics.All.Select(topic => (topic.Id(), topic))]);

    public static Assignment Parse(TextNode.Mapping root, AssignmentSources sources, ScenarioParseContext scope)
    {
        // Count first, because inline items are expensive to validate.
        var items = root.Find("items") as TextNode.Sequence;
        if (items is { Items.Length: 0 or > Assignment.MaxItems })
        {
            scope.ReportError(items, $"An assignment must have 1 to {Assignment.MaxItems} items.");
            return Fields.Defaults;
        }

        var assignment = CreateFileCodec(sources).Parse(root, scope);
        var ids = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (item, node) in scope.ErrorCount == 0 ? assignment.Items.Zip(items!.Items) : [])
        {
            if (!ids.Add(item.Id))
            {
                scope.ReportError(node, $"Another item has the id '{item.Id}'. Give this item its own 'id'.");
            }
        }

        return assignment;
    }

    private static MappingCodec<Assignment> CreateFileCodec(AssignmentSources sources) => new(
        "assignment", "The top-level fields of an assignment file.", Fields.Defaults,
        Fields.Define(VersionField, "Version of the format.",
            ScalarCodecs.Integer(Assignment.Format, Assignment.Format),
            _ => Assignment.Format, (x, _) => x, isRequired: true),
        Fields.Define("id", "Name of the assignment.", SharedLessonCodecs.Name,
            x => x.Id, (x, v) => x with { Id = v }, isRequired: true),
        Fields.Define("title", "Title.", ScalarCodecs.Text,
            x => x.Title, (x, v) => x with { Title = v }, isRequired: true),
        Fields.Define("text", "Instructions.", ScalarCodecs.Text, x => x.Text, (x, v) => x with { Text = v }),
        Fields.Define("allow", "Restricted moves to accept.", RestrictedMoves.Codec,
            x => x.Allow, (x, v) => x with { Allow = v }),
        Fields.Define("items", "Items, in order.", new ListCodec<AssignmentItem>(CreateItemCodec(sources)),
            x => x.Items, (x, v) => x with { Items = v }, isRequired: true));

    private static ConvertingCodec<ItemDraft, AssignmentItem> CreateItemCodec(AssignmentSources sources)
    {
        var challenge = new LibraryOrInlineCodec<Challenge>(
            "challenge", "write it inline", sources.FindChallenge, node =>
            {
                var (inline, problems) = ChallengeReader.Read(node);
                return (inline, problems);
            });
        var lesson = new LibraryOrInlineCodec<Lesson>("lesson", LessonRemedy, sources.FindLesson, node =>
        {
            var (inline, problems) = LessonReader.Read(node, sources.FindScenario);
            return (inline, problems);
        });
        var draft = new MappingCodec<ItemDraft>(
            "items", "One graded part of the assignment.", ItemFields.Defaults,
            ItemFields.Define("challenge", "Challenge.", challenge,
                x => x.Challenge, (x, v) => x with { Challenge = v }),
            ItemFields.Define("lesson", "Lesson.", lesson, x => x.Lesson, (x, v) => x with { Lesson = v }),
            ItemFields.DefineOptional("questions", "Topic.", Topic, x => x.Topic, (x, v) => x with { Topic = v }),
            ItemFields.DefineOptional("count", "Number of questions.",
                ScalarCodecs.Integer(1, AssignmentItem.OfQuestions.MaxCount),
                x => x.Count, (x, v) => x with { Count = v }),
            ItemFields.Define("id", "Name of the item.", SharedLessonCodecs.Name,
                x => x.Id!, (x, v) => x with { Id = v }),
            ItemFields.Define("points", "Points for the item.", Points,
                x => x.Points, (x, v) => x with { Points = v }));
        return new ConvertingCodec<ItemDraft, AssignmentItem>(draft, CreateItem, item => item.Id);
    }

    private static ConversionResult<AssignmentItem> CreateItem(ItemDraft draft) => draft switch
    {
        { Topic: null, Count: not null } => ConversionResult<AssignmentItem>.Failure(
            "'count' applies only to an item with 'questions'. Remove it."),
        { Challenge: { } challenge, Lesson: null, Topic: null } =>
            new AssignmentItem.OfChallenge(challenge) { Id = draft.Id ?? challenge.Id, Points = draft.Points },
        { Lesson: { IsLecture: false } lesson } when !lesson.Steps.Any(step => step.HasTask) => ConversionResult<AssignmentItem>.Failure(
            "The lesson has nothing to grade. Add a prediction, a question or a task."),
        { Challenge: null, Lesson: { } lesson, Topic: null } =>
            new AssignmentItem.OfLesson(lesson) { Id = draft.Id ?? lesson.Id, Points = draft.Points },
        { Challenge: null, Lesson: null, Topic: { } topic } => new AssignmentItem.OfQuestions(topic, draft.Count ?? 1)
        {
            Id = draft.Id ?? topic.Id(),
            Points = draft.Points,
        },
        _ => ConversionResult<AssignmentItem>.Failure(
            "Each item must have exactly one of 'challenge', 'lesson' and 'questions'."),
    };

    private sealed record ItemDraft
    {
        public Challenge? Challenge { get; init; }

        public Lesson? Lesson { get; init; }

        public PracticeTopic? Topic { get; init; }

        public int? Count { get; init; }

        public string? Id { get; init; }

        public decimal Points { get; init; } = 1;
    }
}
