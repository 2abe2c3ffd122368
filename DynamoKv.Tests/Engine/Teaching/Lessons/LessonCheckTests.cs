// Tests the conditions under which each kind of lesson check passes and fails.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Tests.Lessons;

public sealed class LessonCheckTests : IDisposable
{
    private readonly List<LessonPlayer> _players = [];

    public void Dispose() => _players.ForEach(player => player.Dispose());

    [Fact]
    public void Key_transfer_check_requires_exactly_the_keys_assigned_to_the_new_node()
    {
        var (moment, transferCheck) = PlayStep<KeyTransferCheck>("the-ring", "joins");

        Assert.True(transferCheck.Look(moment).Holds);
        Assert.False((transferCheck with { Keys = transferCheck.Keys.RemoveAt(0) }).Look(moment).Holds);
        Assert.False((transferCheck with { Node = moment.PrimariesOf(transferCheck.Keys[0]).First(node => node != transferCheck.Node) }).Look(moment).Holds);
        Assert.False((transferCheck with { Node = new("nobody") }).Look(moment).Holds);
    }

    [Fact]
    public void Membership_check_passes_once_every_member_knows_the_new_node()
    {
        var (moment, _) = PlayStep<LessonCheck>("the-ring", "joins");

        Assert.True(new MembershipViewsCheck(AreEqual: true, new("Z")).Look(moment).Holds);
        Assert.False(new MembershipViewsCheck(AreEqual: false, null).Look(moment).Holds);
        Assert.False(new MembershipViewsCheck(AreEqual: true, new("Y")).Look(moment).Holds);
    }

    [Fact]
    public void Verdict_check_ignores_other_keys_and_earlier_events()
    {
        var text = SampleLesson.Text
            .Replace("gossip: off", "gossip: off\n    versions: { mode: last_write_wins }", StringComparison.Ordinal)
            .Replace(
                "steps:", "  assert: [ { id: kept, kind: no_lost_acked_writes, expect: any } ]\nsteps:",
                StringComparison.Ordinal);
        using var player = LessonPlayer.At(LessonFiles.Parse(text).Lesson!, 1);
        var (cart, since, pause) = (Key.Of("cart:you"), player.Head, new LessonAct.Wait(TimeSpan.FromSeconds(1)));
        player.Play([
            new LessonAct.Ask("bob", OperationKind.Get, cart),
            new LessonAct.Ask(LessonAct.Student, OperationKind.Put, cart) { Value = "milk" },
            pause,
            new LessonAct.Ask("bob", OperationKind.Put, cart) { Value = "jam" },
            pause,
        ]);
        var moment = player.Look(since);
        var lost = new VerdictCheck("kept", VerdictOutcome.Fail, null, null) { Key = cart, IsMine = true };

        Assert.True(lost.Look(moment).Holds);
        Assert.True(moment.Log[(int)lost.Look(moment).Evidence - 1].Number > moment.Since);
        Assert.False((lost with { Key = Key.Of("cart:nobody") }).Look(moment).Holds);
        Assert.False((lost with { Outcome = VerdictOutcome.Pass }).Look(moment).Holds);
        Assert.False(lost.Look(moment.After(moment.Log.Count)).Holds);
    }

    [Fact]
    public void Replay_check_reproduces_the_lost_write_only_under_last_write_wins()
    {
        var (moment, _) = PlayStep<LessonCheck>("last-write-wins", "same-seed");
        var dotted = ((AllCheck)((LessonStep.Prediction)FindStep("last-write-wins", "same-seed").Step).Holds).Of.OfType<SameSeedCheck>().Single();
        var losing = (VerdictCheck)dotted.That with { Outcome = VerdictOutcome.Fail };

        Assert.True(dotted.Look(moment).Holds);
        Assert.True((dotted with { With = [dotted.With[0] with { Values = [new TextNode.Scalar(default, "last_write_wins")] }], That = losing }).Look(moment).Holds);
        Assert.False(dotted.Look(moment with { Repeat = () => null }).Holds);
    }

    [Fact]
    public void Merkle_checks_detect_a_missed_write_and_its_repair()
    {
        var (missed, differ) = PlayStep<MerkleTreesCheck>("merkle-trees", "missed");
        var (previewed, preview) = PlayStep<ComparisonCheck>("merkle-trees", "preview");
        var (repaired, _) = PlayStep<LessonCheck>("merkle-trees", "even-out");

        Assert.True(differ.Look(missed).Holds);
        Assert.False((differ with { Keys = 2 }).Look(missed).Holds);
        Assert.True((differ with { Keys = null }).Look(previewed).Holds);
        Assert.True(preview.Look(previewed).Holds);
        Assert.False((preview with { IsDryRun = false }).Look(previewed).Holds);
        Assert.False((preview with { AtLeast = 2 }).Look(previewed).Holds);
        Assert.True((differ with { Keys = 0 }).Look(repaired).Holds);
        Assert.False((differ with { Keys = null }).Look(repaired).Holds);
    }

    [Fact]
    public void Unresponsive_node_is_marked_down_without_changing_membership()
    {
        var (moment, _) = PlayStep<LessonCheck>("gossip", "silent");

        Assert.True(new PeerStatusCheck(new("A"), new("C"), PeerStatus.Down).Look(moment).Holds);
        Assert.False(new PeerStatusCheck(new("A"), new("B"), PeerStatus.Down).Look(moment).Holds);
        Assert.False(new MembershipViewsCheck(AreEqual: false, null).Look(moment).Holds);
        Assert.True(new MembershipViewsCheck(AreEqual: false, null).Look(PlayStep<LessonCheck>("gossip", "newcomer").Moment).Holds);
    }

    // Node X finishes joining a few seconds after the prediction is revealed, possibly before the student reaches the
    // step that checks the join.
    [Fact]
    public void Check_passes_if_the_event_occurred_before_the_step_began()
    {
        var (moment, _) = PlayStep<LessonCheck>("gossip", "agree");
        var late = moment.After(moment.Log.Count);
        var task = (LessonStep.Do)FindStep("gossip", "agree").Step;
        var ended = ((AllCheck)task.Check).Of.OfType<EventCheck>().Single();

        Assert.True(task.Check.Look(late).Holds);
        Assert.False((ended with { IsEver = false }).Look(late).Holds);
    }

    private (LessonMoment Moment, T Check) PlayStep<T>(string lesson, string step)
        where T : LessonCheck
    {
        var (all, index, task) = FindStep(lesson, step);
        var player = LessonPlayer.At(all, index);
        _players.Add(player);
        var since = player.Head;
        player.Play(task);
        var check = task is LessonStep.Prediction prediction ? prediction.Holds : ((LessonStep.Do)task).Check;
        return (player.Look(since), (T)(check is T ? check : ((AllCheck)check).Of.OfType<T>().First()));
    }

    private static (Lesson Lesson, int Index, LessonStep Step) FindStep(string name, string step)
    {
        var lesson = LessonFiles.Load(name);
        var index = lesson.Steps.ToList().FindIndex(one => one.Id == step);
        return (lesson, index, lesson.Steps[index]);
    }
}
