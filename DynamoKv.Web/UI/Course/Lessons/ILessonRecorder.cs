using DynamoKv.Engine.Lessons;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>Records a student's work on a graded lesson, which does not count toward ordinary progress.</summary>
public interface ILessonRecorder
{
    /// <summary>The address to open when the student finishes the lesson.</summary>
    string FinishUrl { get; }

    /// <summary>Identifies the student and the item in browser storage, where unfinished attempts are kept.</summary>
    string StorageName { get; }

    /// <summary>Returns the progress that follows from the work recorded so far.</summary>
    LessonProgress GetProgress();

    /// <summary>Called whenever the progress may contain a new answer.</summary>
    void RecordAnswers(LessonProgress progress);

    /// <summary>Called at the moment when a task's check passes, before the run continues.</summary>
    void RecordSolvedTask(int stepIndex, LessonMoment moment, Instant now);
}
