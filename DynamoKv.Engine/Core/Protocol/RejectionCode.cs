namespace DynamoKv.Engine.Protocol;

/// <summary>The reason that a node rejected a client's request. The numbers are stored and sent.</summary>
internal enum RejectionCode
{
    InvalidRequest,

    /// <summary>The node is not a member of a cluster yet.</summary>
    NotInCluster,

    /// <summary>The request was forwarded to a node that does not consider itself a replica of the key.</summary>
    RingMismatch,
}
