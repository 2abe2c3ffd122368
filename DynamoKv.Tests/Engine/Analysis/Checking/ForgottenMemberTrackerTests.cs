using DynamoKv.Engine.Checking;

namespace DynamoKv.Tests.Checking;

/// <summary>Tests that the checkers excuse a removed member's data only after an operator's decision.</summary>
public sealed class ForgottenMemberTrackerTests
{
    private static readonly NodeId A = new("A"), B = new("B");

    private readonly ForgottenMemberTracker _tracker = new(waitsForLeavingMembers: true);

    [Fact]
    public void An_unreachable_member_is_not_excused_without_a_decision()
    {
        _tracker.ProcessEvent(new WorldEvent.NodePaused(B), B);

        Assert.Null(Change(MemberPhase.Removed, generation: 0));
        Assert.Null(_tracker.Find(B));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_decision_takes_effect_when_the_member_is_removed(bool isForgotten)
    {
        var decision = new OperatorDecision(B, isForgotten);
        _tracker.Record(decision);

        Assert.Null(Change(MemberPhase.Leaving, generation: 0));
        Assert.Equal(decision, Change(MemberPhase.Removed, generation: 0));
        Assert.Equal(decision, _tracker.Find(B));
    }

    [Fact]
    public void A_decision_does_not_apply_to_a_later_generation()
    {
        _tracker.Record(new OperatorDecision(B, IsForgotten: true));
        Change(MemberPhase.Removed, generation: 0);
        Change(MemberPhase.Joined, generation: 1);

        Assert.Null(Change(MemberPhase.Removed, generation: 1));
        Assert.Null(_tracker.Find(B));
    }

    private OperatorDecision? Change(MemberPhase phase, int generation) =>
        _tracker.ProcessEvent(new TraceEvent.MemberChanged(B, phase, generation), A);
}
