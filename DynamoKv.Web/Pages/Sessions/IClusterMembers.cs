namespace DynamoKv.Web.Sessions;

/// <summary>Who the nodes of a cluster are and how they stand now. Thread-safe.</summary>
public interface IClusterMembers
{
    /// <summary>
    /// The member whose server this is, from which the cluster is seen unless another one is named; null: a
    /// simulation has none.
    /// </summary>
    NodeId? Self => null;

    NodeOptions Options { get; }

    /// <summary>What a node says of itself now; null while it is down or unknown.</summary>
    NodeSnapshot? Inspect(NodeId node);

    /// <summary>
    /// Sees to it that what this session tells without waiting is of now. A member that is silent is not waited for
    /// long.
    /// </summary>
    Task RefreshAsync(CancellationToken cancellation);

    /// <summary>Where a node is reached; empty: nobody knows.</summary>
    string AddressOf(NodeId node);

    /// <summary>When a node last did anything and how many log entries are its own.</summary>
    NodeActivity ActivityOf(NodeId node);

    /// <summary>
    /// How far the times of a node in the log may be wrong; null: unknown. A simulation has one time only.
    /// </summary>
    ClockReading? ClockOf(NodeId node) => ClockReading.Own;

    /// <summary>How long a member took for its last answer; null: nobody asks it, or it never answered.</summary>
    TimeSpan? AnswerTimeOf(NodeId node) => null;

    /// <summary>Which build a node runs; null: it does not tell.</summary>
    BuildInfo? BuildOf(NodeId node) => null;

    /// <summary>What a node's process takes of its machine; null: it does not tell, or it is simulated.</summary>
    ProcessLoad? LoadOf(NodeId node) => null;

    /// <summary>What all nodes have answered lately, by their own counts; null: only the log can tell.</summary>
    OperationRates? Rates => null;

    /// <summary>Where the nodes' databases are; null: in memory.</summary>
    string? DataFolder { get; }
}
