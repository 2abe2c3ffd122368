namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>The visual style of an in-flight message.</summary>
public enum MessageStyle
{
    /// <summary>A forwarded client request.</summary>
    Request,

    ReplicaWrite,

    Acknowledgement,

    ReplicaRead,

    /// <summary>A replica's read response, or a forwarded client response.</summary>
    Response,

    ReadRepair,

    Ping,

    Handoff,

    Transfer,

    /// <summary>Background traffic, such as gossip and Merkle tree comparisons.</summary>
    Background,
}
