// Defines the lesson step types, answer options and common mistakes.
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Questions;

namespace DynamoKv.Engine.Lessons.Steps;

/// <summary>One step of a lesson, such as a prediction, a question or a task.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public closed record LessonStep
{
    /// <summary>The most words that fit next to the picture without scrolling.</summary>
    internal const int MaxWords = 65;

    /// <summary>The step's identifier, which is unique within the lesson.</summary>
    public string Id { get; init; } = "";

    public string Title { get; init; } = "";

    /// <summary>The step text, which supports paragraphs, `code` and *emphasis*.</summary>
    public string Text { get; init; } = "";

    /// <summary>The views to open when the step begins. If empty, the current views stay open.</summary>
    public ImmutableArray<string> Views { get; init; } = [];

    public StepFocus Shows { get; init; } = StepFocus.None;

    /// <summary>The playback speed in simulated seconds per real second, or null for the lesson's speed.</summary>
    public double? Speed { get; init; }

    /// <summary>The step's precondition. If it fails, the run is rebuilt from earlier steps' solutions.</summary>
    public LessonCheck Needs { get; init; } = LessonCheck.Always;

    /// <summary>What the picture shows once the step has settled, before any answer or solution.</summary>
    internal ExpectedPicture Picture { get; init; } = ExpectedPicture.None;

    /// <summary>What the picture shows after the answer or the reference solution.</summary>
    internal ExpectedPicture PictureThen { get; init; } = ExpectedPicture.None;

    /// <summary>The number of words that a student reads before any feedback: the text and the question.</summary>
    internal int WordCount => $"{Text} {(this as Prediction)?.Question}"
        .Split(default(char[]), StringSplitOptions.RemoveEmptyEntries).Count(word => word.Any(char.IsLetterOrDigit));

    /// <summary>The figure that a hook or a prediction shows instead of the cluster.</summary>
    internal FigureKind? Figure { get; init; }

    /// <summary>The name of a library scenario that the step links to as an experiment, or an empty string.</summary>
    internal string Experiment { get; init; } = "";

    /// <summary>The positions through which a lecturer's Next key moves the figure.</summary>
    internal ImmutableArray<int> FigurePositions { get; init; } = [];

    /// <summary>The name of the chapter that this hook opens with a lecture's agenda, or an empty string.</summary>
    internal string Chapter { get; init; } = "";

    internal bool OpensChapter => Chapter.Length > 0;

    /// <summary>True if the short version of a lecture skips this step.</summary>
    internal bool IsOptional { get; init; }

    /// <summary>True if a slide's address has a number such as 12a, so that later slides keep theirs.</summary>
    internal bool IsInserted { get; init; }

    /// <summary>The sections of the Dynamo paper that the chapter covers, if this hook opens one.</summary>
    internal ImmutableArray<string> ChapterSections { get; init; } = [];

    public virtual bool HasTask => false;

    /// <summary>The actions that solve the step, if any.</summary>
    public virtual ImmutableArray<LessonAct> Path => [];

    /// <summary>The key to select after the step: the step's focus key, or else the first key it requests.</summary>
    public Key? KeyOnceDone => Shows.Key ?? Path.OfType<LessonAct.Ask>().FirstOrDefault()?.Key;

    /// <summary>A step in which the student watches scripted actions, or a period of simulated time.</summary>
    public sealed record Demonstration(TimeSpan Lasts) : LessonStep
    {
        /// <summary>The actions to play. If there are any, they replace <see cref="Lasts"/>.</summary>
        internal ImmutableArray<LessonAct> Play { get; init; } = [];

        /// <summary>
        /// The actions that lead to the moment at which the step stops. A figure alone leaves the run untouched, so
        /// adding one to a lesson does not invalidate recorded moves.
        /// </summary>
        internal ImmutableArray<LessonAct> Script => Play.IsEmpty && Figure is null ? [new LessonAct.Wait(Lasts)] : Play;
    }

    /// <summary>A step in which the student predicts an outcome before seeing it.</summary>
    public sealed record Prediction : LessonStep
    {
        public string Question { get; init; } = "";

        /// <summary>The possible answers, exactly one of which is correct.</summary>
        public ImmutableArray<AnswerOption> Options { get; init; } = [];

        /// <summary>The views to open only after the prediction, because they would reveal the answer.</summary>
        public ImmutableArray<string> ViewsThen { get; init; } = [];

        /// <summary>The actions that run after the prediction to show the outcome.</summary>
        public ImmutableArray<LessonAct> Reveal { get; init; } = [];

        /// <summary>
        /// Confirms the correct answer. This check passes only after the <see cref="Reveal"/> actions run.
        /// </summary>
        public LessonCheck Holds { get; init; } = LessonCheck.Never;

        /// <inheritdoc/>
        public override bool HasTask => true;

        /// <inheritdoc/>
        public override ImmutableArray<LessonAct> Path => Reveal;

        public int Right => Options.IndexOf(Options.First(option => option.IsRight));
    }

    /// <summary>A step that asks a question generated from the run and grades it automatically.</summary>
    public sealed record Quiz : LessonStep
    {
        public LiveQuestion Ask { get; init; } = new LiveQuestion.Winner(null);

        /// <inheritdoc/>
        public override bool HasTask => true;
    }

    /// <summary>A step in which the student performs a task on the cluster.</summary>
    public sealed record Do : LessonStep
    {
        /// <summary>The actions that the student may use. Other controls are disabled with an explanation.</summary>
        public ImmutableArray<ActKind> Allow { get; init; } = [];

        /// <summary>The condition that completes the task, evaluated on events since the step began.</summary>
        public LessonCheck Check { get; init; } = LessonCheck.Never;

        /// <summary>The feedback on success, or empty for a plain confirmation.</summary>
        public string Says { get; init; } = "";

        /// <summary>The feedback when the check fails and no known mistake matches.</summary>
        public string Otherwise { get; init; } = "";

        public ImmutableArray<LessonMistake> Mistakes { get; init; } = [];

        /// <summary>The actions that make up the reference solution.</summary>
        public ImmutableArray<LessonAct> Good { get; init; } = [];

        /// <inheritdoc/>
        public override bool HasTask => true;

        /// <inheritdoc/>
        public override ImmutableArray<LessonAct> Path => Good;

        /// <summary>Returns feedback for a failed attempt. Mistakes in the latest request take priority.</summary>
        public string Explain(LessonMoment moment)
        {
            long[] requestEntries = [.. StudentRequest.FindInCurrentStep(moment).Select(request => request.RequestEntryNumber)];
            var (feedback, latest) = (Otherwise, -1);
            foreach (var mistake in Mistakes)
            {
                if (latest < requestEntries.Length && mistake.When.Look(moment).Holds)
                {
                    var last = mistake.When.LastEvidence(moment);
                    var request = last == 0 ? requestEntries.Length : requestEntries.Count(entered => entered <= last);
                    (feedback, latest) = request > latest ? (mistake.Says, request) : (feedback, latest);
                }
            }

            return feedback;
        }
    }

    /// <summary>A step that explains an idea from the given sections of the Dynamo paper.</summary>
    public sealed record Point(ImmutableArray<string> Paper) : LessonStep;

    /// <summary>A step that allows all actions and suggests experiments.</summary>
    public sealed record Sandbox(ImmutableArray<string> Ideas) : LessonStep;

    /// <summary>An optional last step that reviews the lesson's terms and lists its sources.</summary>
    internal sealed record Recap(ImmutableArray<LessonTerm> Terms, ImmutableArray<string> Sources) : LessonStep;
}

/// <summary>One possible answer to a prediction or question, with its feedback text.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AnswerOption(string Text, bool IsRight, string Says);

/// <summary>A common mistake in a task: a check that detects it, feedback, and actions that reproduce it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LessonMistake(LessonCheck When, string Says, ImmutableArray<LessonAct> Path);
