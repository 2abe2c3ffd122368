namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>What a student has done in a lesson step, across all browser tabs and restarts of the lesson.</summary>
/// <param name="Attempts">The number of attempts, including the correct one.</param>
public readonly record struct StepResult(int Attempts, bool IsCorrect)
{
    /// <summary>The question of the first attempt, which can differ between students. Null for a task.</summary>
    public string? Question { get; init; }

    public string? FirstAnswer { get; init; }

    public string? LastAnswer { get; init; }

    /// <summary>The number of failed attempts after which the lesson explained the mistake and allowed more.</summary>
    public int Hints { get; init; }

    /// <summary>True if the student asked for the solution.</summary>
    public bool IsSolutionShown { get; init; }

    /// <summary>The time of the first attempt, or null if only the student's browser recorded that attempt.</summary>
    public DateTimeOffset? FirstAt { get; init; }

    public DateTimeOffset? LastAt { get; init; }

    /// <summary>Adds later work. The first answer never changes, and a correct result is final.</summary>
    public StepResult Add(StepResult later) => IsCorrect ? this : this == default ? later : this with
    {
        Attempts = Attempts + later.Attempts,
        IsCorrect = later.IsCorrect,
        LastAnswer = later.LastAnswer ?? LastAnswer,
        Hints = Hints + later.Hints,
        IsSolutionShown = IsSolutionShown || later.IsSolutionShown,
        LastAt = later.LastAt ?? LastAt,
    };
}
