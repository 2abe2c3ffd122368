using System.Text.Json;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>The stored form of a <see cref="ClassLecture"/>. The slide's text stays in its lesson.</summary>
internal sealed record SlideRecord(
    string Lesson, string Step, SlidePhase Phase, int Page, string Run, SlideStage Stage)
{
    public bool IsHidden { get; init; }

    public bool HasOtherQuestion { get; init; }

    public bool ShowsFigure { get; init; }

    public int? FigurePosition { get; init; }

    public GeneratedQuestionRecord? Question { get; init; }

    public bool IsSolvedByHand { get; init; }

    public IReadOnlyList<string> LostItems { get; init; } = [];

    public string? Caption { get; init; }

    public SlideLocation? Location { get; init; }

    public static SlideRecord From(ClassLecture lecture)
    {
        var slide = lecture.Slide;
        return new SlideRecord(
            slide.Source.Lesson.Id, slide.Step.Id, slide.Phase, slide.Page, lecture.RunName, slide.Stage)
        {
            IsHidden = lecture.IsHidden,
            HasOtherQuestion = lecture.HasOtherQuestion,
            ShowsFigure = slide.Figure is not null,
            FigurePosition = slide.Figure?.Position,
            Question = slide.GeneratedQuestion is { } asked
                ? new(asked.Text, asked.Options, asked.About?.Text, asked.ToldBy)
                : null,
            IsSolvedByHand = slide.IsSolvedByHand,
            LostItems = slide.LostItems,
            Caption = slide.Caption,
            Location = slide.Location,
        };
    }

    /// <summary>Returns null if the server does not have the slide's lesson, or the lesson has lost the step.</summary>
    /// <exception cref="JsonException">The record is corrupt.</exception>
    public ClassLecture? ToLecture(Func<string, Lesson?>? findLesson)
    {
        if (!HasValidNames())
        {
            throw new JsonException("A slide has an invalid key or node.");
        }

        var lesson = Location is { IsFromFile: true } ? null : findLesson?.Invoke(Lesson);
        if (lesson?.Steps.FirstOrDefault(one => one.Id == Step) is not { } step)
        {
            return null;
        }

        var slide = new Slide(new LectureStep(lesson, lesson.Steps.IndexOf(step)), Phase, Page, Stage)
        {
            Figure = ShowsFigure && step.Figure is not null ? new(step, FigurePosition) : null,
            GeneratedQuestion = Question?.ToQuestion(),
            IsSolvedByHand = IsSolvedByHand,
            LostItems = LostItems,
            Caption = Caption,
            Location = Location,
        };
        return new ClassLecture(slide, Run) { IsHidden = IsHidden, HasOtherQuestion = HasOtherQuestion };
    }

    private bool HasValidNames()
    {
        var keys = (Stage.Subject?.Keys ?? []).Concat(Question?.About is { } about ? [about] : []);
        var nodes = (Stage.Subject?.Nodes ?? []).Concat(Stage.Requests.Select(request => request?.Node));
        return keys.All(key => Key.TryCreate(key, out _, out _)) && nodes.All(node => NodeId.TryParse(node, out _));
    }

    /// <summary>The question that a quiz step generated from the run.</summary>
    internal sealed record GeneratedQuestionRecord(
        string Text, ImmutableArray<AnswerOption> Options, string? About, ImmutableArray<string> ToldBy)
    {
        public AskedQuestion ToQuestion() =>
            new(Text, Options, About is null ? null : Key.Of(About)) { ToldBy = ToldBy };
    }
}
