namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>The reason that a classroom operation was rejected.</summary>
public enum ClassroomError
{
    None,

    ClassEnded,

    TooManyClasses,

    Full,

    MissingNickname,

    NicknameTooLong,

    /// <summary>
    /// A nickname must start with a letter or digit and contain only letters, digits, spaces, periods and hyphens.
    /// </summary>
    InvalidNickname,

    NotAMember,

    /// <summary>The question is empty or too long.</summary>
    InvalidQuestion,

    /// <summary>There are too few or too many options, or an option is empty, too long or duplicated.</summary>
    InvalidOptions,

    PredictionAlreadyOpen,

    TooManyPredictions,

    NoOpenPrediction,

    PredictionNotClosed,

    NoSuchOption,

    ExplorationNotAllowed,

    /// <summary>The teacher is not presenting a run that students could explore.</summary>
    NoPresentation,

    InvalidStudentId,

    /// <summary>The archive could not be written, so the change was not made.</summary>
    NotSaved,

    AnswerTooLate,
}
