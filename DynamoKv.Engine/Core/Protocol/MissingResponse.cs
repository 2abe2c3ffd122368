namespace DynamoKv.Engine.Protocol;

/// <summary>The reason why a caller received no response from a simulated entry node.</summary>
internal enum MissingResponse
{
    /// <summary>No loss was recorded. For example, the node crashed or is paused.</summary>
    Unexplained,

    RequestDropped,

    ResponseDropped,
}
