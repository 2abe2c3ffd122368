using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>What a lecture shows beside its run. The lecturer's page, the projector and the phones share it.</summary>
/// <param name="Page">The zero-based page of the text. A page beyond the end selects the last page.</param>
/// <param name="Stage">The options with which the step's views are drawn.</param>
public sealed record Slide(LectureStep Source, SlidePhase Phase, int Page, SlideStage Stage)
{
    /// <summary>Selects the last page before the browser has counted the pages.</summary>
    internal const int LastPage = 99;

    /// <summary>The figure that replaces the run, or null if the slide shows the run.</summary>
    public ClassExhibit.OfFigure? Figure { get; init; }

    /// <summary>The question that a quiz step generated from the run, or null for another step.</summary>
    public AskedQuestion? GeneratedQuestion { get; init; }

    /// <summary>True if the lecturer completed the step's task, so the reference solution was not played.</summary>
    public bool IsSolvedByHand { get; init; }

    /// <summary>The items that the lecturer's merge dropped.</summary>
    public IReadOnlyList<string> LostItems { get; init; } = [];

    /// <summary>The sentence under the picture, or null if there is none.</summary>
    public string? Caption { get; init; }

    /// <summary>The slide's place in its lecture, or null if it is unknown.</summary>
    public SlideLocation? Location { get; init; }

    public LessonStep Step => Source.Step;

    /// <summary>The step's question and options, or null if the step asks nothing.</summary>
    public LessonStep.Prediction? Question => GeneratedQuestion?.ToPrediction(Step) ?? Step as LessonStep.Prediction;

    /// <summary>Returns true if two slides differ at most in what playback changes, such as the caption.</summary>
    internal static bool IsSamePage(Slide? one, Slide? other) => ReferenceEquals(one, other)
        || (one?.Source, one?.Phase, one?.Page) == (other?.Source, other?.Phase, other?.Page);

    /// <summary>Returns the class's vote on the step's question, or null if the class has not been asked.</summary>
    public ClassPrediction? FindVote(ClassState? classState) => Question is { } question
        ? classState?.FindPrediction(ClassSubjectCatalog.CreatePrediction(Source.Lesson, question))
        : null;
}
