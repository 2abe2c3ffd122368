// The classroom state transitions that show and hide a lecture's slide.
namespace DynamoKv.Web.UI.Classrooms.Model;

public sealed partial record ClassState
{
    /// <summary>The latest slide, or null if the class has seen none.</summary>
    public ClassLecture? Lecture { get; init; }

    /// <summary>The slide that the class sees, or null if it sees none.</summary>
    public Slide? Slide => Lecture is { IsHidden: false } shown ? shown.Slide : null;

    /// <summary>The slide to which the teacher can return, until the class sees another run.</summary>
    public Slide? ResumableSlide => Slide ?? (Lecture?.RunName == Cursor?.RunName ? Lecture?.Slide : null);

    /// <summary>Shows a slide with its picture. A presented experiment stays in front.</summary>
    public ClassTransition ShowSlide(Slide slide, TeacherCursor cursor) => HasEnded
        ? Reject(ClassroomError.ClassEnded)
        : (this with { Lecture = new ClassLecture(slide, cursor.RunName) })
            .SetCursor(cursor).State.SetExhibit(Exhibit as ClassExhibit.OfExperiment);

    public ClassTransition HideSlide() =>
        Accept(Lecture is { IsHidden: false } shown ? this with { Lecture = shown with { IsHidden = true } } : this);

    /// <summary>Updates the slide after the teacher has opened, closed or revealed a vote elsewhere.</summary>
    public ClassState AlignSlideWithVote()
    {
        if (Lecture is not { IsHidden: false, Slide: var slide } lecture || CurrentPrediction is not { } vote)
        {
            return this;
        }

        if (slide.FindVote(this)?.Number != vote.Number)
        {
            return this with { Lecture = lecture with { HasOtherQuestion = true } };
        }

        var phase = vote.State switch
        {
            PredictionState.Open => SlidePhase.Asked,
            PredictionState.Closed => SlidePhase.Closed,
            _ => SlidePhase.Revealed,
        };
        var aligned = slide with { Phase = phase, Page = Slide.LastPage }; // The question follows the step's text.
        return this with { Lecture = lecture with { Slide = aligned, HasOtherQuestion = false } };
    }
}
