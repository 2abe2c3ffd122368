namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>Size and time limits for the classes hosted on a server.</summary>
public sealed record ClassLimits
{
    public const int MaxNicknameLength = 24;

    public const int MaxStudentIdLength = 64;

    public const int MaxQuestionLength = 300;

    public const int MaxOptionLength = 120;

    public const int MaxOptions = 6;

    public const int MaxPredictions = 50;

    /// <summary>The maximum number of lesson steps for which a class keeps results.</summary>
    public const int MaxSteps = 200;

    /// <summary>The maximum number of runs per student, which allows one run and two forks.</summary>
    public const int MaxRunsPerStudent = 3;

    /// <summary>The maximum number of teacher runs for the current subject, including forks.</summary>
    public const int MaxTeacherRuns = 6;

    /// <summary>The maximum number of classes that are not idle.</summary>
    public int MaxClasses { get; init; } = 10;

    public int MaxMembers { get; init; } = 300;

    public int MaxStudentRuns { get; init; } = 600;

    /// <summary>The time after which an unused class is idle or unattended. Such a class keeps its data.</summary>
    public TimeSpan IdleTimeout { get; init; } = TimeSpan.FromMinutes(60);

    /// <summary>The time after its last change at which a class ends and its data is deleted.</summary>
    public TimeSpan Retention { get; init; } = TimeSpan.FromDays(14);
}
