using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Assignments;

/// <summary>What a student did in one lesson step.</summary>
internal closed record LessonStepAnswer
{
    /// <summary>The option chosen in a prediction or a question, counted from 0.</summary>
    public sealed record Choice(int Option) : LessonStepAnswer;

    /// <summary>
    /// The student's moves in a task, and the moment at which the task's check passed. Create it with
    /// <see cref="LessonTaskReplay.Capture"/>.
    /// </summary>
    /// <param name="Actions">The moves since the step began, without those of the lesson's earlier steps.</param>
    /// <param name="Until">The simulated time of that moment.</param>
    /// <param name="Event">The number of the last log entry at that moment.</param>
    public sealed record Moves(ImmutableArray<ManualAction> Actions, Instant Until, long Event) : LessonStepAnswer
    {
        public const int MaxActions = 200;
    }
}
