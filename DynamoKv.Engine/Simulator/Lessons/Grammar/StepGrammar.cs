using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>The section "steps" of a lesson.</summary>
internal static class StepGrammar
{
    private const int MaxOptions = 6;

    private static readonly ListShape<LessonAct> Acts = new(ActShape.Instance);
    private static readonly MapGrammar<BetOption> Option = new(new BetOption("", false, ""));
    private static readonly MapGrammar<StepFocus> Focus = new(StepFocus.None);
    private static readonly MapGrammar<LessonMistake> Mistake = new(new LessonMistake(LessonCheck.Never, "", []));

    public static Shape<LessonStep> Step { get; } = new TaggedShape<LessonStep>(
        "a step (such as { kind: hook, id: watch, ... })", "kind",
        Kind("hook", "The student watches the running cluster.",
            new LessonStep.Hook(TimeSpan.FromSeconds(3)),
            of => [of.Of("lasts", "Minimum simulated time to watch.", Scalars.Duration,
                x => x.Lasts, (x, v) => x with { Lasts = v })]),
        Kind("bet", "The student predicts an outcome.", new LessonStep.Bet(),
            of =>
            [
                of.Of("question", "Question text.", Scalars.Text,
                    x => x.Question, (x, v) => x with { Question = v }, isRequired: true),
                of.Of("options", "Two to six answers. Exactly one must be correct.", new ListShape<BetOption>(OptionMap()), x => x.Options, (x, v) => x with { Options = v },
                    isRequired: true),
                of.Of("views_then", "Views to open after the prediction, because they would reveal the answer.", LessonTypes.Views,
                    x => x.ViewsThen, (x, v) => x with { ViewsThen = v }),
                of.Of("reveal", "Actions played after the prediction.", Acts,
                    x => x.Reveal, (x, v) => x with { Reveal = v }, isRequired: true),
                of.Of("holds", "Must be false before `reveal` and true afterward.", CheckGrammar.Later,
                    x => x.Holds, (x, v) => x with { Holds = v }, isRequired: true),
            ],
            BetProblem),
        Kind("question", "The student answers a generated question, which is graded automatically.",
            new LessonStep.Quiz(),
            of => [of.Of("ask", "Question to generate.", QuestionGrammar.Question,
                x => x.Ask, (x, v) => x with { Ask = v }, isRequired: true)]),
        Kind("do", "The student performs a task.", new LessonStep.Do(),
            of =>
            [
                of.Of("allow", "Permitted actions.", new ListShape<ActKind>(Scalars.Choice([.. ActKinds.All.Select(one => (ActKinds.WordOf(one), one))])), x => x.Allow,
                    (x, v) => x with { Allow = v }, isRequired: true),
                of.Of("check", "Condition that completes the task.", CheckGrammar.Later,
                    x => x.Check, (x, v) => x with { Check = v }, isRequired: true),
                of.Of("says", "Feedback on success.", Scalars.Text, x => x.Says, (x, v) => x with { Says = v }),
                of.Of("otherwise", "Feedback on failure when no mistake matches.", Scalars.Text,
                    x => x.Otherwise, (x, v) => x with { Otherwise = v }, isRequired: true),
                of.Of("mistakes", "Common mistakes. The first match is shown, preferring mistakes in the latest request.",
                    new ListShape<LessonMistake>(MistakeMap()), x => x.Mistakes, (x, v) => x with { Mistakes = v },
                    isRequired: true),
                of.Of("good", "Actions that solve the task.", Acts, x => x.Good, (x, v) => x with { Good = v }, isRequired: true),
            ],
            DoProblem),
        Kind("point", "The student reads your summary of the Dynamo paper's point.", new LessonStep.Point([]),
            of => [of.Of("paper", "Sections of the Dynamo paper.", LessonTypes.Paper,
                x => x.Paper, (x, v) => x with { Paper = v }, isRequired: true)]),
        Kind("sandbox", "The student experiments freely.", new LessonStep.Sandbox([]),
            of => [of.Of("ideas", "Suggested experiments.", new ListShape<string>(Scalars.Text),
                x => x.Ideas, (x, v) => x with { Ideas = v })]));

    private static TaggedKind<LessonStep> Kind<T>(string name, string summary, T empty, Func<MapGrammar<T>, Word<T>[]> words, Func<T, string?>? check = null)
        where T : LessonStep
    {
        var of = new MapGrammar<T>(empty);
        return TaggedKind<LessonStep>.Of(name, new MapShape<T>(
            $"steps: {name}", summary, empty,
            [
                of.Of("id", "Name of the step.", LessonTypes.Name,
                    x => x.Id, (x, v) => (T)(x with { Id = v }), isRequired: true),
                of.Of("title", "Step title.", Scalars.Text,
                    x => x.Title, (x, v) => (T)(x with { Title = v }), isRequired: true),
                of.Of("text", "Step text. Supports paragraphs, `code` and *emphasis*.",
                    Scalars.Text, x => x.Text, (x, v) => (T)(x with { Text = v }), isRequired: true),
                of.Of("views", "Views to open.", LessonTypes.Views,
                    x => x.Views, (x, v) => (T)(x with { Views = v })),
                of.Of("shows", "What the views focus on.", FocusMap(),
                    x => x.Shows, (x, v) => (T)(x with { Shows = v })),
                of.Maybe("speed", "Overrides the lesson's `speed`.", Scalars.Number,
                    x => x.Speed, (x, v) => (T)(x with { Speed = v })),
                of.Of("needs", "Precondition. If it is false, the step starts from a run with all earlier steps solved.", CheckGrammar.Later,
                    x => x.Needs, (x, v) => (T)(x with { Needs = v })),
                .. words(of),
            ])
        {
            Check = check,
        });
    }

    private static MapShape<BetOption> OptionMap() => new(
        "steps: bet: options", "One possible answer.", Option.Empty,
        Option.Of("text", "Answer text.", Scalars.Text, x => x.Text, (x, v) => x with { Text = v }, isRequired: true),
        Option.Of("right", "Whether this answer is correct.", Scalars.Flag,
            x => x.IsRight, (x, v) => x with { IsRight = v }),
        Option.Of("says", "Feedback for this answer.", Scalars.Text,
            x => x.Says, (x, v) => x with { Says = v }, isRequired: true));

    private static MapShape<StepFocus> FocusMap() => new(
        "steps: shows", "What the views focus on.", Focus.Empty,
        Focus.Maybe("key", "Key to select. Defaults to the key in use.", Names.Key, x => x.Key, (x, v) => x with { Key = v }),
        Focus.Maybe("node", "Node to select. Defaults to the current selection.", Names.Node, x => x.Node, (x, v) => x with { Node = v }),
        Focus.Maybe("with", "Node to compare with.", Names.Node, x => x.With, (x, v) => x with { With = v }),
        Focus.Maybe("asks", "Key to mark on the ring. Its replicas stay hidden until the prediction is resolved.",
            Names.Key, x => x.Asks, (x, v) => x with { Asks = v }),
        Focus.Of("owners", "Show range owners on the ring from this step on.", Scalars.Flag,
            x => x.HasOwners, (x, v) => x with { HasOwners = v }),
        Focus.Maybe("plot", "Plot to show first.",
            Scalars.Choice([.. PlotKinds.All.Select(plot => (PlotKinds.WordOf(plot), plot))]), x => x.Plot, (x, v) => x with { Plot = v }));

    private static MapShape<LessonMistake> MistakeMap() => new(
        "steps: do: mistakes", "A common mistake.", Mistake.Empty,
        Mistake.Of("when", "Condition that detects the mistake.", CheckGrammar.Later,
            x => x.When, (x, v) => x with { When = v }, isRequired: true),
        Mistake.Of("says", "Feedback for the mistake.", Scalars.Text,
            x => x.Says, (x, v) => x with { Says = v }, isRequired: true),
        Mistake.Of("path", "Actions that reproduce the mistake.", Acts, x => x.Path, (x, v) => x with { Path = v }, isRequired: true));

    private static string? BetProblem(LessonStep.Bet bet) =>
        bet.Options.Length is < 2 or > MaxOptions ? $"A prediction must have 2 to {MaxOptions} options."
        : bet.Options.Count(option => option.IsRight) != 1 ? "Exactly one option of a prediction must have 'right: true'."
        : bet.Options.FirstOrDefault(option => string.IsNullOrWhiteSpace(option.Says)) is { } silent ? $"The option '{silent.Text}' has no explanation. Add one in 'says'."
        : null;

    private static string? DoProblem(LessonStep.Do task) =>
        task.Mistakes.IsEmpty ? "A task must list at least one common mistake in 'mistakes'."
        : task.Good.IsEmpty ? "A task must list the actions that solve it in 'good'."
        : null;
}
