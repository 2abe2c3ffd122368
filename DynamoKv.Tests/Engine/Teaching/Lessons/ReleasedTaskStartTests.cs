using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Tests.Lessons;

/// <summary>
/// Homework replays a student's moves from the start of each task. An edit that changes the run before a task would
/// therefore change the grades of submitted homework.
/// </summary>
public sealed class ReleasedTaskStartTests
{
    // Each start is the number of simulator steps, followed by the simulated time in microseconds.
    [Slow]
    [Theory]
    [InlineData("n-r-w", "2627@16860000 2628@16946737")]
    [InlineData("how-stale", "31@10312516 3427@69482983")]
    [InlineData("always-writeable", "253@8700000 328@11300000 353@13300000")]
    [InlineData("merkle-trees", "2213@17530397 2236@19030397 2309@26530397")]
    [InlineData("gossip", "304@7000000 1350@29338239 1594@33338239")]
    [InlineData("buffered-writes", "3208@61134295 3508@79342690")]
    [InlineData("siblings-and-a-final", "225@3675300 273@4562942")]
    public void Each_task_starts_at_the_released_step_and_time_of_the_run(string name, string expected)
    {
        var lesson = LessonFiles.Load(name);
        using var player = new LessonPlayer(lesson);
        List<string> starts = [];
        foreach (var step in lesson.Steps)
        {
            if (step is LessonStep.Do)
            {
                starts.Add(FormattableString.Invariant($"{player.Run.Steps}@{player.Run.Now.Microseconds}"));
            }

            player.Play(step);
        }

        Assert.Equal(expected, string.Join(' ', starts));
    }
}
