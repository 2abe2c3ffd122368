using DynamoKv.Engine.Projections;
using DynamoKv.Web.Hosting.Watching;
using static DynamoKv.Tests.Sessions.SaidByNode;

namespace DynamoKv.Tests.Sessions;

/// <summary>
/// A member that has left, or was forgotten, troubles nobody any more: neither the sentence about a node nor its alert.
/// </summary>
public sealed class FormerMemberTests
{
    [Theory]
    [InlineData(MemberPhase.Joined, "cannot reach b", 1)]
    [InlineData(MemberPhase.Removed, "is healthy", 0)]
    public void Silence_is_told_only_of_members(MemberPhase phase, string sentence, int peers)
    {
        var said = Of((B, PeerStatus.Down, phase));
        var node = new NodeView(A, NodeCondition.Up, 1, Instant.Zero, ImmutableSortedDictionary<Key, SiblingSet>.Empty, [B]);

        Assert.Contains(sentence, HealthSentence.Of(node, said, Instant.Zero), StringComparison.Ordinal);
        Assert.Equal(peers, NodeMeter.PeerStates(said).Count(measured => measured.Value == 1));
    }
}
