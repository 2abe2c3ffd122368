namespace DynamoKv.Engine.Challenges;

/// <summary>A kind of move that makes most puzzles trivial, and is therefore rejected unless it is permitted.</summary>
internal enum RestrictedMove
{
    /// <summary>Changes N, R or W, for the cluster or for one request.</summary>
    Quorums,

    /// <summary>Adds, removes or replaces a node, or changes its tokens.</summary>
    Membership,

    /// <summary>Destroys or corrupts stored data.</summary>
    Disks,

    /// <summary>Changes the rate of the workload.</summary>
    Load,
}
