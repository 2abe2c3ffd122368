// A node that misses others is never said to have no trouble.
using DynamoKv.Engine.Projections;
using static DynamoKv.Tests.Sessions.SaidByNode;

namespace DynamoKv.Tests.Sessions;

public sealed class HealthSentenceTests
{
    private const string TooFew = "Too few members are reachable for reads and writes with the default quorums (R = 2, W = 2).";

    private static readonly NodeView Up =
        new(A, NodeCondition.Up, 1, null, ImmutableSortedDictionary<Key, SiblingSet>.Empty, []);

    [Theory]
    [InlineData(PeerStatus.Up, "a is healthy (0 keys).")]
    [InlineData(PeerStatus.Suspect, "a is up (0 keys). It cannot reach b.")]
    [InlineData(PeerStatus.Down, "a is up (0 keys). It cannot reach b.")]
    [InlineData(PeerStatus.Unknown, "a is up (0 keys). It has had no contact with b yet.")]
    public void What_the_failure_detector_says_is_a_trouble(PeerStatus status, string sentence) =>
        Assert.Equal(sentence, HealthSentence.Of(Up, Of((B, status, MemberPhase.Joined)), Instant.Zero));

    [Fact]
    public void Who_did_not_answer_just_now_is_named_before_the_failure_detector_knows_it() =>
        Assert.Equal(
            "a is up (0 keys). It is waiting for a response from b.",
            HealthSentence.Of(Up, Of((B, PeerStatus.Up, MemberPhase.Joined)), Instant.Zero, B));

    [Fact]
    public void A_node_that_others_do_not_hear_is_not_said_to_have_no_trouble()
    {
        using var bench = new SessionBench();
        var picture = ClusterSnapshot.Before([A, B]);
        picture = picture with { Nodes = picture.Nodes.SetItem(A, Up).SetItem(B, Up with { Id = B, Suspects = [A] }) };

        Assert.Equal("a is up (0 keys). It is suspected by b of being down.", HealthSentence.Of(bench.Main, picture, A, null, Instant.Zero));
    }

    [Fact]
    public void A_node_that_has_left_says_so() => Assert.Contains(
        "has left the cluster",
        HealthSentence.Of(Up, Of((A, PeerStatus.Up, MemberPhase.Removed), (B, PeerStatus.Up, MemberPhase.Joined)), Instant.Zero),
        StringComparison.Ordinal);

    [Theory]
    [InlineData(3, 3, null)]
    [InlineData(2, 3, null)]
    [InlineData(1, 3, TooFew)]
    [InlineData(1, 1, null)]
    [InlineData(1, 2, TooFew)]
    public void Too_few_members_are_said_with_what_they_are_too_few_for(int alive, int members, string? sentence) =>
        Assert.Equal(sentence, DefaultRequests.Problem(Quorum.Default, alive, members));

    [Theory]
    [InlineData(PeerStatus.Up, null)]
    [InlineData(PeerStatus.Suspect, null)]
    [InlineData(PeerStatus.Down, "a can reach 1 of 3 members, including itself. " + TooFew)]
    [InlineData(PeerStatus.Unknown, "a can reach 1 of 3 members, including itself. " + TooFew)]
    public void A_node_that_is_ready_says_what_fails_for_want_of_members(PeerStatus others, string? sentence) =>
        Assert.Equal(sentence, DefaultRequests.Problem(Of((B, others, MemberPhase.Joined), (C, others, MemberPhase.Joined))));

    [Fact]
    public void Who_has_missed_its_answers_is_not_asked_and_so_not_counted() => Assert.Equal(
        "a can reach 1 of 3 members, including itself. " + TooFew,
        DefaultRequests.Problem(Of((B, PeerStatus.Suspect, MemberPhase.Joined), (C, PeerStatus.Suspect, MemberPhase.Joined)) with { Suspects = [B, C] }));

    [Theory]
    [InlineData(PeerStatus.Up, "a, b, c")]
    [InlineData(PeerStatus.Suspect, "c")]
    [InlineData(PeerStatus.Down, "c")]
    public void A_change_waits_for_the_silent_one_and_not_for_those_who_wait_for_it(PeerStatus last, string named)
    {
        var said = Of((B, PeerStatus.Up, MemberPhase.Joined), (C, last, MemberPhase.Joined));

        var waiting = Assert.Single(Waiting.Of(said with { Membership = said.Membership with { WaitingFor = [A, B, C] } }));

        Assert.Equal(named, string.Join(", ", waiting.For));
    }

    [Fact]
    public void Reads_and_writes_fail_each_for_themselves()
    {
        Assert.Matches(@"for reads with .*\(R = 3\)", DefaultRequests.Problem(new Quorum(3, 3, 1), 2, 3));
        Assert.Matches(@"for writes with .*\(W = 3\)", DefaultRequests.Problem(new Quorum(3, 1, 3), 2, 3));
    }

    [Fact]
    public void Members_that_are_being_filled_share_one_warning() => Assert.Matches(
        "^a, b are rebuilding.*Do not wipe", HealthSentence.Filling([A, B]));
}
