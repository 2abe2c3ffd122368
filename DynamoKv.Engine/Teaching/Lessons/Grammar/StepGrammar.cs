using System.Text.Json;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Defines the syntax of the "steps" section of a lesson file.</summary>
internal static class StepGrammar
{
    private const int MaxOptions = 6;
    private const int MaxFigurePosition = 255;

    private static readonly TimeSpan DefaultHookDuration = TimeSpan.FromSeconds(3);
    private static readonly ListCodec<LessonAct> ActionList = new(LessonActionCodec.Instance);
    private static readonly ListCodec<int> PositionList = new(ScalarCodecs.Integer(0, MaxFigurePosition));
    private static readonly ListCodec<string> TextList = new(ScalarCodecs.Text);
    private static readonly ScenarioValueCodec<FigureKind> FigureName = ScalarCodecs.Choice([.. Enum.GetValues<FigureKind>()
        .Select(kind => (JsonNamingPolicy.SnakeCaseLower.ConvertName($"{kind}"), kind))]);

    private static readonly MappingFieldFactory<ExpectedPicture> PictureFields = new(ExpectedPicture.None);
    private static readonly MappingFieldFactory<LessonTerm> TermFields = new(new LessonTerm("", ""));
    private static readonly MappingFieldFactory<AnswerOption> OptionFields = new(new AnswerOption("", false, ""));
    private static readonly MappingFieldFactory<StepFocus> FocusFields = new(StepFocus.None);
    private static readonly MappingFieldFactory<LessonMistake> MistakeFields = new(new LessonMistake(LessonCheck.Never, "", []));

    public static ScenarioValueCodec<LessonStep> Step { get; } = new TaggedUnionCodec<LessonStep>(
        "a step (such as { kind: hook, id: watch, ... })", "kind",
        DefineStep("hook", "A step in which the student watches. The run stops when the step's actions or time end.",
            new LessonStep.Demonstration(DefaultHookDuration),
            fields =>
            [
                fields.Define("play", "Actions to play instead of `lasts`.", ActionList,
                    x => x.Play, (x, v) => x with { Play = v }),
                fields.Define("lasts", "Simulated time to play if there are no actions. Use `0s` for a still picture.",
                    ScalarCodecs.Duration, x => x.Lasts, (x, v) => x with { Lasts = v }),
                fields.DefineOptional("figure", "Interactive figure to show instead of the cluster. No time passes unless the step has `play`.",
                    FigureName, x => x.Figure, (x, v) => x with { Figure = v }),
                fields.Define("experiment", "Scenario in the library that the step links to as an experiment.",
                    SharedLessonCodecs.Name, x => x.Experiment, (x, v) => x with { Experiment = v }),
                fields.Define("positions",
                    "Positions through which *Next* moves the figure on a slide. A slider counts from 0. "
                    + "For toggles, add 1 for the first, 2 for the second, 4 for the third, and so on.",
                    PositionList, x => x.FigurePositions, (x, v) => x with { FigurePositions = v }),
                fields.Define("chapter", "Name of the lecture's chapter that starts here. The slide shows the agenda.",
                    ScalarCodecs.Text, x => x.Chapter, (x, v) => x with { Chapter = v }),
                fields.Define("paper", "Sections of the Dynamo paper that the agenda lists for the `chapter`.",
                    SharedLessonCodecs.PaperSections, x => x.ChapterSections, (x, v) => x with { ChapterSections = v }),
            ],
            ValidateHook),
        DefineStep("bet", "A step in which the student predicts an outcome and then sees what happens.", new LessonStep.Prediction(),
            fields =>
            [
                fields.Define("question", "Question text.", ScalarCodecs.Text,
                    x => x.Question, (x, v) => x with { Question = v }, isRequired: true),
                fields.Define("options", "Two to six answers. Exactly one must be correct.", new ListCodec<AnswerOption>(CreateOptionCodec()), x => x.Options, (x, v) => x with { Options = v },
                    isRequired: true),
                fields.DefineOptional("figure", "Interactive figure to show instead of the cluster, before and after the prediction.",
                    FigureName, x => x.Figure, (x, v) => x with { Figure = v }),
                fields.Define("positions", "Two positions of the figure on a slide: before and after the answer.",
                    PositionList, x => x.FigurePositions, (x, v) => x with { FigurePositions = v }),
                fields.Define("views_then", "Views that open only after the student has made a prediction. Use this for views that would reveal the answer.",
                    SharedLessonCodecs.Views,
                    x => x.ViewsThen, (x, v) => x with { ViewsThen = v }),
                fields.Define("reveal", "Actions that run after the student's prediction to show the outcome.", ActionList,
                    x => x.Reveal, (x, v) => x with { Reveal = v }, isRequired: true),
                fields.Define("holds", "Check that confirms the correct answer. It must fail before the `reveal` actions and pass after them.", CheckGrammar.DeferredCheck,
                    x => x.Holds, (x, v) => x with { Holds = v }, isRequired: true),
            ],
            ValidatePrediction),
        DefineStep("question", "A step in which the student answers a question that is generated from the run and graded automatically.",
            new LessonStep.Quiz(),
            fields => [fields.Define("ask", "Question to generate.", QuestionGrammar.Question,
                x => x.Ask, (x, v) => x with { Ask = v }, isRequired: true)]),
        DefineStep("do", "A step in which the student performs a task on the cluster.", new LessonStep.Do(),
            fields =>
            [
                fields.Define("allow", "Actions that the student may use.",
                    new ListCodec<ActKind>(ScalarCodecs.Choice([.. ActKinds.All.Select(one => (ActKinds.WordOf(one), one))])), x => x.Allow,
                    (x, v) => x with { Allow = v }, isRequired: true),
                fields.Define("check", "Condition that completes the task.", CheckGrammar.DeferredCheck,
                    x => x.Check, (x, v) => x with { Check = v }, isRequired: true),
                fields.Define("says", "Feedback shown when the student completes the task.", ScalarCodecs.Text, x => x.Says, (x, v) => x with { Says = v }),
                fields.Define("otherwise", "Feedback shown when the check fails and none of the `mistakes` applies.", ScalarCodecs.Text,
                    x => x.Otherwise, (x, v) => x with { Otherwise = v }),
                fields.Define("mistakes", "Common mistakes. The student sees the feedback for the first one that applies. Mistakes in the student's latest request take priority.",
                    new ListCodec<LessonMistake>(CreateMistakeCodec()), x => x.Mistakes, (x, v) => x with { Mistakes = v }),
                fields.Define("good", "Actions that solve the task.", ActionList, x => x.Good, (x, v) => x with { Good = v }, isRequired: true),
            ],
            ValidateTask),
        DefineStep("point", "A step that explains the relevant idea from the Dynamo paper.", new LessonStep.Point([]),
            fields =>
            [
                fields.Define("paper", "Sections of the Dynamo paper that the step explains.",
                    SharedLessonCodecs.PaperSections, x => x.Paper, (x, v) => x with { Paper = v }),
                fields.Define("experiment", "Scenario in the library that the step links to as an experiment.",
                    SharedLessonCodecs.Name, x => x.Experiment, (x, v) => x with { Experiment = v }),
            ]),
        DefineStep("sandbox", "A step in which the student experiments freely.", new LessonStep.Sandbox([]),
            fields => [fields.Define("ideas", "Experiments to suggest to the student.", TextList,
                x => x.Ideas, (x, v) => x with { Ideas = v })]),
        DefineStep("recap", "An optional last step that reviews the lesson's terms and links to the next lesson.",
            new LessonStep.Recap([], []),
            fields =>
            [
                fields.Define("terms", "Terms that the lesson introduced.", new ListCodec<LessonTerm>(CreateTermCodec()),
                    x => x.Terms, (x, v) => x with { Terms = v }, isRequired: true),
                fields.Define("sources", "Citations for further reading.", TextList,
                    x => x.Sources, (x, v) => x with { Sources = v }),
            ]));

    private static TaggedUnionCase<LessonStep> DefineStep<T>(string name, string summary, T empty, Func<MappingFieldFactory<T>, MappingField<T>[]> createFields, Func<T, string?>? check = null)
        where T : LessonStep
    {
        var fields = new MappingFieldFactory<T>(empty);
        return TaggedUnionCase<LessonStep>.ForSubtype(name, new MappingCodec<T>(
            $"steps: {name}", summary, empty,
            [
                fields.Define("id", "Name of the step.", SharedLessonCodecs.Name,
                    x => x.Id, (x, v) => (T)(x with { Id = v }), isRequired: true),
                fields.Define("title", "Step title.", ScalarCodecs.Text,
                    x => x.Title, (x, v) => (T)(x with { Title = v }), isRequired: true),
                fields.Define("text", "Step text. Supports paragraphs, `code` and *emphasis*.",
                    ScalarCodecs.Text, x => x.Text, (x, v) => (T)(x with { Text = v })),
                fields.Define("views", "Views to open in this step.", SharedLessonCodecs.Views,
                    x => x.Views, (x, v) => (T)(x with { Views = v })),
                fields.Define("shows", "Key, nodes and plot that the views show in this step.", CreateFocusCodec(),
                    x => x.Shows, (x, v) => (T)(x with { Shows = v })),
                fields.DefineOptional("speed", "Playback speed for this step. Overrides the lesson's `speed`.", ScalarCodecs.Number,
                    x => x.Speed, (x, v) => (T)(x with { Speed = v })),
                fields.Define("needs", "Check that must pass when the step starts. The lesson's test verifies it.",
                    CheckGrammar.DeferredCheck,
                    x => x.Needs, (x, v) => (T)(x with { Needs = v })),
                fields.Define("picture", "What the picture must show when the run has stopped.", CreatePictureCodec(),
                    x => x.Picture, (x, v) => (T)(x with { Picture = v })),
                fields.Define("picture_then",
                    "What the picture must show after the answer or solution. Requires a task.",
                    CreatePictureCodec(), x => x.PictureThen, (x, v) => (T)(x with { PictureThen = v })),
                fields.Define("optional",
                    "Whether the short version of a lecture skips this slide. Its actions still run.",
                    ScalarCodecs.Boolean, x => x.IsOptional, (x, v) => (T)(x with { IsOptional = v })),
                fields.Define("inserted",
                    "Whether the slide's address has a number such as 12a, so that links to later slides keep working. "
                    + "As a lecture's first `hook`, it is a title slide with the agenda.",
                    ScalarCodecs.Boolean, x => x.IsInserted, (x, v) => (T)(x with { IsInserted = v })),
                .. createFields(fields),
            ])
        {
            Validator = step => ValidatePictures(step) ?? check?.Invoke(step),
        });
    }

    private static MappingCodec<AnswerOption> CreateOptionCodec() => new(
        "steps: bet: options", "One possible answer.", OptionFields.Defaults,
        OptionFields.Define("text", "Answer text.", ScalarCodecs.Text, x => x.Text, (x, v) => x with { Text = v }, isRequired: true),
        OptionFields.Define("right", "Whether this answer is correct.", ScalarCodecs.Boolean,
            x => x.IsRight, (x, v) => x with { IsRight = v }),
        OptionFields.Define("says", "Feedback for this answer.", ScalarCodecs.Text,
            x => x.Says, (x, v) => x with { Says = v }));

    private static MappingCodec<StepFocus> CreateFocusCodec() => new(
        "steps: shows", "Key, nodes and plot that the views show in this step.", FocusFields.Defaults,
        FocusFields.DefineOptional("key", "Key to select in the views. Defaults to the key that requests are using.", NameCodecs.Key, x => x.Key, (x, v) => x with { Key = v }),
        FocusFields.DefineOptional("node", "Node to select. Defaults to the current selection.", NameCodecs.Node, x => x.Node, (x, v) => x with { Node = v }),
        FocusFields.DefineOptional("with", "Second node of the comparison.", NameCodecs.Node, x => x.With, (x, v) => x with { With = v }),
        FocusFields.DefineOptional("asks", "Key that a prediction asks about. The ring marks its position but hides its replicas until the answer is revealed.",
            NameCodecs.Key, x => x.Asks, (x, v) => x with { Asks = v }),
        FocusFields.DefineOptional("owners", "Whether each node's share of the ring is listed, from this step onward.",
            ScalarCodecs.Boolean, x => x.ShowsOwners, (x, v) => x with { ShowsOwners = v }),
        FocusFields.DefineOptional("earlier_request", "Whether the ring draws a request from an earlier step, as it does by default. Applies to this step only.",
            ScalarCodecs.Boolean, x => x.ShowsEarlierRequest, (x, v) => x with { ShowsEarlierRequest = v }),
        FocusFields.DefineOptional("plot", "Plot to show first.",
            ScalarCodecs.Choice([.. PlotKinds.All.Select(plot => (PlotKinds.WordOf(plot), plot))]), x => x.Plot, (x, v) => x with { Plot = v }),
        FocusFields.DefineOptional("tokens", "Whether the ring and its tokens are drawn, from this step onward. They are drawn by default.",
            ScalarCodecs.Boolean, x => x.ShowsTokens, (x, v) => x with { ShowsTokens = v }),
        FocusFields.DefineOptional("background", "Whether gossip and other background messages are drawn, from this step onward.",
            ScalarCodecs.Boolean, x => x.ShowsBackground, (x, v) => x with { ShowsBackground = v }),
        FocusFields.DefineOptional("replicas", "Whether the ring names the replicas and the quorum, as it does by default. Applies to this step only.",
            ScalarCodecs.Boolean, x => x.ShowsReplicas, (x, v) => x with { ShowsReplicas = v }),
        FocusFields.DefineOptional("timeline", "Whether the flow view puts the last two requests since this step on one time axis, as on a lecture's slide.",
            ScalarCodecs.Boolean, x => x.StartsTimeline, (x, v) => x with { StartsTimeline = v }));

    private static MappingCodec<ExpectedPicture> CreatePictureCodec() => new(
        "steps: picture", "Fragments of the picture's visible text and accessible labels.", PictureFields.Defaults,
        PictureFields.Define("shows", "Text that must appear in the picture or its accessible labels.", TextList,
            x => x.Shows, (x, v) => x with { Shows = v }),
        PictureFields.Define("hides", "Text that must not appear.", TextList, x => x.Hides, (x, v) => x with { Hides = v }));

    private static MappingCodec<LessonTerm> CreateTermCodec() => new(
        "steps: recap: terms", "A term and its definition.", TermFields.Defaults,
        TermFields.Define("term", "Name of the term.", ScalarCodecs.Text,
            x => x.Name, (x, v) => x with { Name = v }, isRequired: true),
        TermFields.Define("means", "Definition in one sentence.", ScalarCodecs.Text,
            x => x.Definition, (x, v) => x with { Definition = v }, isRequired: true));

    private static MappingCodec<LessonMistake> CreateMistakeCodec() => new(
        "steps: do: mistakes", "A common mistake.", MistakeFields.Defaults,
        MistakeFields.Define("when", "Condition that detects the mistake.", CheckGrammar.DeferredCheck,
            x => x.When, (x, v) => x with { When = v }, isRequired: true),
        MistakeFields.Define("says", "Feedback for the mistake.", ScalarCodecs.Text,
            x => x.Says, (x, v) => x with { Says = v }, isRequired: true),
        MistakeFields.Define("path", "Actions that reproduce the mistake.", ActionList, x => x.Path, (x, v) => x with { Path = v }, isRequired: true));

    private static string? ValidatePictures(LessonStep step) =>
        !step.HasTask && !step.PictureThen.IsEmpty
            ? "Only a 'bet', 'question' or 'do' step can have 'picture_then'. Use 'picture' instead."
            : null;

    private static string? ValidateHook(LessonStep.Demonstration hook) => hook switch
    {
        { Figure: null, FigurePositions.IsEmpty: false } => "A step with 'positions' needs a 'figure'.",
        { Figure: not null, OpensChapter: true } => "A step with 'chapter' shows the agenda. Remove 'figure'.",
        { OpensChapter: false, ChapterSections.IsEmpty: false } => "A hook with 'paper' needs a 'chapter'.",
        _ when hook.Lasts == DefaultHookDuration => null,
        { Figure: not null } => "A step cannot have both 'figure' and 'lasts'. Remove 'lasts'.",
        { Play.IsEmpty: false } => "A step cannot have both 'play' and 'lasts'. Add a 'wait' action to 'play' instead.",
        _ => null,
    };

    private static string? ValidatePrediction(LessonStep.Prediction prediction) =>
        prediction.Options.Length is < 2 or > MaxOptions ? $"A prediction must have 2 to {MaxOptions} options."
        : prediction is not ({ FigurePositions.IsEmpty: true } or { Figure: not null, FigurePositions.Length: 2 })
            ? "A prediction with 'positions' needs a 'figure' and exactly two positions."
        : prediction.Options.Count(option => option.IsRight) != 1 ? "Exactly one option of a prediction must have 'right: true'."
        : null;

    private static string? ValidateTask(LessonStep.Do task) =>
        task.Good.IsEmpty ? "A task must list the actions that solve it in 'good'." : null;
}
