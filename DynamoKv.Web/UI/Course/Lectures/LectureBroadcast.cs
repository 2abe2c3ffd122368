using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Web.UI.Course.Lectures;

/// <summary>Makes a class follow a lecture, and turns the lecture's questions into votes.</summary>
internal sealed class LectureBroadcast(Classroom classroom, LessonWorkspace player) : IDisposable
{
    private readonly ClassPresenter _presenter = new(player.Run, player.Views, () => classroom);
    private (Slide Slide, string RunName)? _sent;

    public Classroom Classroom => classroom;

    /// <summary>False if the class follows another of the teacher's pages.</summary>
    public bool HasControl => classroom.HasControl(this);

    /// <summary>Takes control of the class after the lecturer has moved, and brings the vote to the slide's phase.</summary>
    /// <returns>The reason that the class cannot vote, if any.</returns>
    public ClassroomError Move(Slide slide)
    {
        classroom.TakeControl(this, keepsSlide: true);
        var subject = ClassSubjectCatalog.CreateFrom(slide.Source.Lesson);
        if (classroom.State.SubjectId != subject.Id)
        {
            classroom.Apply(state => state.StartSubject(subject.Id, subject.Title, subject.Steps));
        }

        // The picture comes first, so that an answer is never revealed beside the picture of its question.
        _sent = null;
        Update(slide);
        classroom.Apply(state => state.SetExhibit(slide.Figure));
        return UpdateVote(slide);
    }

    /// <summary>Sends the current slide and playback position, unless the class follows another page.</summary>
    public void Update(Slide slide)
    {
        classroom.RecordTeacherAccess();
        if (player.Opener.IsRunClosed || !classroom.TryTakeControl(this))
        {
            return;
        }

        var session = player.Run.Session;
        if (classroom.Runs.FindTeacherRun(session.Name) is null)
        {
            classroom.Runs.StartTeacherRun(() => session);
        }

        // Sending an unchanged slide again would undo what the teacher has done with its vote in another tab.
        if (_sent == (slide, session.Name))
        {
            classroom.UpdateCursor(this, _presenter.CreateCursor());
        }
        else
        {
            _sent = (slide, session.Name);
            classroom.ShowSlide(this, slide, _presenter.CreateCursor());
        }
    }

    /// <summary>Leaves the class with the slide and its last picture, paused.</summary>
    public void Dispose()
    {
        if (HasControl && classroom.State.Cursor is { } cursor)
        {
            classroom.UpdateCursor(this, cursor with { IsPlaying = false, IsFollowing = false });
        }

        classroom.ReleaseControl(this);
    }

    /// <summary>Each question has one vote per class. Returning to a question continues that vote.</summary>
    private ClassroomError UpdateVote(Slide slide)
    {
        if (slide.Phase == SlidePhase.Introduced || slide.Question is not { } question)
        {
            classroom.Apply(state => state.ClosePrediction());
            return ClassroomError.None;
        }

        if (slide.Phase == SlidePhase.Asked)
        {
            var definition = ClassSubjectCatalog.CreatePrediction(slide.Source.Lesson, question);
            var error = classroom.Apply(state => state.AskOnce(definition));
            if (error == ClassroomError.None)
            {
                // Otherwise, opening the Lab would replace the lecture's run with one for the question.
                classroom.TryClaimPreparation(classroom.State.CurrentPrediction!);
            }

            return error;
        }

        classroom.Apply(state => state.ClosePrediction());
        if (slide.FindVote(classroom.State) is { } vote && slide.Phase >= SlidePhase.Demonstrated)
        {
            classroom.Apply(state => state.ReturnToPrediction(vote.Number).State.MarkPredictionDemonstrated());
            if (slide.Phase == SlidePhase.Revealed)
            {
                classroom.Apply(state => state.RevealPrediction());
            }
        }

        return ClassroomError.None;
    }
}
