using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// Writes the founders into a disk without a membership as the membership that the node will find there: from then on the disk says
/// who is a member, and what is configured does not matter any more.
/// </summary>
internal static class FirstStart
{
    /// <summary>
    /// Prepares a disk that knows no members: an empty one, or one that a backup was restored to. It may lack what others
    /// hold, and is marked so. Another one stays as it is.
    /// </summary>
    /// <param name="store">The disk.</param>
    /// <param name="founders">Who founds the cluster; nobody: the node will join one.</param>
    /// <param name="quorum">
    /// The N, R and W with which the cluster is founded. A disk of a version that kept none takes them once, too.
    /// </param>
    public static void Prepare(IReplicaStore store, ImmutableArray<Founder> founders, Quorum quorum)
    {
        if (store.ReadNote(MembershipRole.Note) is null)
        {
            store.WriteNote(DiskFilling.Note, new byte[] { 1 });
            if (!founders.IsDefaultOrEmpty)
            {
                store.WriteNote(MembershipRole.Note, MembershipFormat.Encode(founders.Select(founder => founder.ToRecord()).OrderBy(record => record.Id)));
            }
        }

        if (store.ReadNote(MembershipRole.Note) is not null && store.ReadNote(MembershipRole.NumbersNote) is null)
        {
            store.WriteNote(MembershipRole.NumbersNote, QuorumFormat.Encode(QuorumRecord.Founded(quorum)));
        }
    }
}
