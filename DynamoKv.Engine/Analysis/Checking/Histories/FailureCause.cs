// The reasons why a request does not succeed.
namespace DynamoKv.Engine.Checking.Histories;

/// <summary>The reason why a request failed or has an unknown outcome.</summary>
internal enum FailureCause
{
    /// <summary>The quorum was not reached, or the client found no running node.</summary>
    TooFewReplicas,

    /// <summary>The coordinator or the client stopped waiting.</summary>
    Timeout,

    /// <summary>A queue was full, or the node had too many operations in flight.</summary>
    Overload,

    SiblingLimit,

    /// <summary>Any other cause, such as a broken connection or a failed condition.</summary>
    Other,
}

/// <summary>Determines the <see cref="FailureCause"/> of an unsuccessful attempt.</summary>
internal static class FailureClassifier
{
    public static FailureCause Classify(ClientResponse? response) => response switch
    {
        ClientResponse.QuorumMissed => FailureCause.TooFewReplicas,
        ClientResponse.TimedOut => FailureCause.Timeout,
        ClientResponse.Overloaded => FailureCause.Overload,
        ClientResponse.TooManySiblings => FailureCause.SiblingLimit,
        _ => FailureCause.Other,
    };

    /// <param name="wasNodeDown">Whether the contacted node was down. Otherwise, only a full queue rejects.</param>
    public static FailureCause Classify(ClientLoss loss, bool wasNodeDown) => loss switch
    {
        ClientLoss.WaitedTooLong => FailureCause.Timeout,
        ClientLoss.NobodyUp => FailureCause.TooFewReplicas,
        ClientLoss.NotTaken => wasNodeDown ? FailureCause.TooFewReplicas : FailureCause.Overload,
        ClientLoss.LineFull => FailureCause.Overload,
        _ => FailureCause.Other,
    };
}
