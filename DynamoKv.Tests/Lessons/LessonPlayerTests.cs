// A lesson played without a page, and what it leaves.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Lessons;

public sealed class LessonPlayerTests
{
    private static readonly Lesson Lesson = LessonFiles.Of("two-calls");

    [Fact]
    public void What_was_played_is_reproduced_event_for_event_from_the_scenario_that_it_leaves()
    {
        using var player = LessonPlayer.At(Lesson, 4);
        var kept = player.ToScenario();

        using var again = ScenarioRunner.Begin(kept, kept.Seed, new MemoryStoreFactory(), new Engine.Simulation.RunOptions());
        again.RunTo(player.Run.Steps, player.Run.Now);

        Assert.Equal(player.Run.LogHash(), again.LogHash());
    }

    [Fact]
    public void The_same_steps_give_the_same_run()
    {
        using var one = LessonPlayer.At(Lesson, Lesson.Steps.Length);
        using var other = LessonPlayer.At(Lesson, Lesson.Steps.Length);

        Assert.Equal(one.Run.LogHash(), other.Run.LogHash());
    }

    [Fact]
    public void A_class_looks_at_a_step_once_the_client_has_its_answer()
    {
        var (lesson, key) = (LessonFiles.Of("versions-that-disagree"), Engine.Primitives.Key.Of("cart:alice"));
        using var player = LessonPlayer.At(lesson, 1);
        var (bet, since, before) = ((LessonStep.Bet)lesson.Steps[1], player.Head, player.Look(player.Head).Snapshot);
        player.Play(bet);
        var moment = player.Look(since);

        var stored = LessonEvidence.Of(bet.Holds, moment, before);
        var heard = LessonEvidence.OnceHeard(stored, key, moment, before);

        var then = player.Run.Log.Take((int)heard - 1).Aggregate(ClusterSnapshot.Before(player.Run.Nodes), (snapshot, entry) => snapshot.Apply(entry));
        var told = Narration.Of(player.Run.Log[(int)heard - 1], then)!;
        Assert.InRange(heard, stored + 1, player.Head - 1);
        Assert.StartsWith("The write to cart:alice is acknowledged to the client", told.Text, StringComparison.Ordinal);
        Assert.Equal(heard, LessonEvidence.OnceHeard(heard, key, moment, before)); // there is nothing left to wait for
    }

    [Fact]
    public void What_makes_no_sense_is_refused_with_a_sentence_that_names_it()
    {
        using var player = new LessonPlayer(Lesson);

        var refused = Assert.Throws<ArgumentException>(() => player.Play(
            [new Engine.Lessons.Acts.LessonAct.Act(new Engine.Simulation.RestartAction(new Engine.Primitives.NodeId("C")))]));

        Assert.Matches(@"\bC\b", refused.Message);
    }
}
