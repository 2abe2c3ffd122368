namespace DynamoKv.Web.Sessions.Queries;

/// <summary>Keeps a real node that knows no ring from answering for the cluster.</summary>
/// <remarks>Until the node learns a ring, its session shows a placeholder in which it is the only member.</remarks>
internal static class JoinGuard
{
    public static bool IsUnjoined(this IClusterMembers session) =>
        session.Self is { } self && session.GetNodeStatus(self) is { Placement: null };

    /// <exception cref="NodeDownException">The node has not joined a cluster.</exception>
    public static void ThrowIfUnjoined(this IClusterMembers session)
    {
        if (session.Self is { } self && session.IsUnjoined())
        {
            throw new NodeDownException(RejectionText.DescribeNotInCluster(self));
        }
    }
}
