// Tests playing a lesson without a UI and exporting the result as a scenario.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections;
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
    public void Classroom_view_waits_until_the_client_receives_its_acknowledgement()
    {
        var key = Engine.Primitives.Key.Of("cart:zoe");
        using var player = LessonPlayer.At(Lesson, 1);
        var (prediction, since, before) = ((LessonStep.Prediction)Lesson.Steps[1], player.Head, player.Look(player.Head).Snapshot);
        player.Play(prediction);
        var moment = player.Look(since);

        var stored = LessonEvidence.Of(prediction.Holds, moment, before);
        var acknowledgedAt = LessonEvidence.OnceHeard(stored, key, moment, before);

        var then = player.Run.Log.Take((int)acknowledgedAt - 1).Aggregate(ClusterSnapshot.Before(player.Run.Nodes), (snapshot, entry) => snapshot.Apply(entry));
        var caption = Narration.Of(player.Run.Log[(int)acknowledgedAt - 1], then)!;
        Assert.InRange(acknowledgedAt, stored + 1, player.Head - 1);
        Assert.StartsWith("The write to cart:zoe is acknowledged to the client", caption.Text, StringComparison.Ordinal);
        // The client already has its response, so the event number does not advance.
        Assert.Equal(acknowledgedAt, LessonEvidence.OnceHeard(acknowledgedAt, key, moment, before));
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
