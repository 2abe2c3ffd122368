namespace DynamoKv.Client;

/// <summary>What happened to a write that did not throw an exception.</summary>
public enum WriteOutcome
{
    /// <summary>The write may have been applied, or may still be applied later. Read the key to find out.</summary>
    Unknown,

    /// <summary>A write quorum stored the write.</summary>
    Applied,

    /// <summary>Nothing was written, because the key did not satisfy the condition of the write.</summary>
    ConditionFailed,

    /// <summary>Nothing was written, because the delete found no live value.</summary>
    NotFound,
}
