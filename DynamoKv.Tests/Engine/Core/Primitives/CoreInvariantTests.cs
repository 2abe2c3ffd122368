namespace DynamoKv.Tests.Primitives;

/// <summary>Tests that invariant checks explain failures and do not allocate when they pass.</summary>
public sealed class CoreInvariantTests
{
    [Fact]
    public void Invariant_violation_message_includes_the_expectation_and_the_actual_value()
    {
        var tally = new QuorumCounter([], needed: 2, [], primariesNeeded: 0);

        var error = Assert.Throws<InvalidOperationException>(tally.AssertQuorum);

        Assert.Equal(
            "Invariant violated: a successful operation must have a quorum, but (SucceededCount, Needed) is (0, 2).",
            error.Message);
    }

    [Fact]
    public void Passing_invariant_check_does_not_allocate()
    {
        static void Check() => CoreInvariant.Assert(true, "the condition must hold", (1, 2L));
        Check();
        var before = GC.GetAllocatedBytesForCurrentThread();

        Check();

        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());
    }
}
