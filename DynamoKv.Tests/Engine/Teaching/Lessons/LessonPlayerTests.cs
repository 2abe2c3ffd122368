// Tests playing a lesson without a UI and exporting the result as a scenario.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Lessons;

public sealed class LessonPlayerTests
{
    private static readonly Lesson Lesson = SampleLesson.Lesson;

    [Fact]
    public void Exported_scenario_reproduces_the_same_event_log()
    {
        using var player = LessonPlayer.At(Lesson, 4);
        var exported = player.ToScenario();

        using var replay = ScenarioRunner.CreateRun(exported, exported.Seed, new MemoryStoreFactory(), new Engine.Simulation.RunOptions());
        replay.RunTo(player.Run.Steps, player.Run.Now);

        Assert.Equal(player.Run.LogHash(), replay.LogHash());
    }

    [Fact]
    public void Playing_the_same_steps_produces_the_same_event_log()
    {
        using var one = LessonPlayer.At(Lesson, Lesson.Steps.Length);
        using var other = LessonPlayer.At(Lesson, Lesson.Steps.Length);

        Assert.Equal(one.Run.LogHash(), other.Run.LogHash());
    }

    [Fact]
    public void Error_for_an_invalid_action_names_the_node()
    {
        using var player = new LessonPlayer(Lesson);

        var exception = Assert.Throws<ArgumentException>(() => player.Play(
            [new Engine.Lessons.Acts.LessonAct.Act(new Engine.Simulation.RestartAction(new Engine.Primitives.NodeId("C")))]));

        Assert.Matches(@"\bC\b", exception.Message);
    }
}
