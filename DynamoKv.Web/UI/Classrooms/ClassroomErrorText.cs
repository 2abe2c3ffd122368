using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>Maps classroom errors to messages that tell the user what to do.</summary>
public static class ClassroomErrorText
{
    /// <summary>Returns the message for an error, or null if there was no error.</summary>
    public static string? Format(ClassroomError error, ClassLimits limits) => error switch
    {
        ClassroomError.None => null,
        ClassroomError.ClassEnded => ClassroomText.RefusedEnded,
        ClassroomError.TooManyClasses => TextTemplate.Format(ClassroomText.RefusedTooManyClasses, limits.MaxClasses),
        ClassroomError.Full => TextTemplate.Format(ClassroomText.RefusedFull, limits.MaxMembers),
        ClassroomError.MissingNickname => ClassroomText.RefusedNoNickname,
        ClassroomError.NicknameTooLong => TextTemplate.Format(ClassroomText.RefusedLongNickname, ClassLimits.MaxNicknameLength),
        ClassroomError.InvalidNickname => ClassroomText.RefusedInvalidNickname,
        ClassroomError.NotAMember => ClassroomText.RefusedNotJoined,
        ClassroomError.InvalidQuestion => TextTemplate.Format(ClassroomText.RefusedQuestion, ClassLimits.MaxQuestionLength),
        ClassroomError.InvalidOptions => TextTemplate.Format(ClassroomText.RefusedOptions, ClassLimits.MaxOptions, ClassLimits.MaxOptionLength),
        ClassroomError.PredictionAlreadyOpen => ClassroomText.RefusedQuestionOpen,
        ClassroomError.TooManyPredictions => TextTemplate.Format(ClassroomText.RefusedTooManyQuestions, ClassLimits.MaxPredictions),
        ClassroomError.NoOpenPrediction => ClassroomText.RefusedNoOpenQuestion,
        ClassroomError.PredictionNotClosed => ClassroomText.RefusedVotingNotClosed,
        ClassroomError.NoSuchOption => ClassroomText.RefusedNoSuchOption,
        ClassroomError.ExplorationNotAllowed => ClassroomText.RefusedNotReleased,
        ClassroomError.NoPresentation => ClassroomText.RefusedNoPresentation,
        ClassroomError.InvalidStudentId =>
            TextTemplate.Format(ClassroomText.RefusedStudentId, ClassLimits.MaxStudentIdLength),
        ClassroomError.NotSaved => ClassroomText.RefusedNotSaved,
        ClassroomError.AnswerTooLate => ClassroomText.RefusedLateAnswer,
        _ => throw new ArgumentOutOfRangeException(nameof(error), error, "Unknown refusal reason."),
    };
}
