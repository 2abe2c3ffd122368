namespace DynamoKv.Engine.Node.Background;

/// <summary>
/// The decisions in which <see cref="PlainRecoveryPolicy"/> and <see cref="PipelinedRecoveryPolicy"/> differ.
/// </summary>
internal interface IRecoveryPolicy
{
    /// <summary>The limits that apply while the node has no clients.</summary>
    CopyLimits IdleLimits { get; }

    /// <summary>The limits for the next message.</summary>
    CopyLimits Limits { get; }

    /// <summary>True if a <see cref="RecoveryWindow"/> adapts its size and its timeout to the link.</summary>
    bool AdaptsToLinks { get; }

    /// <summary>True if an exchange pulls a key first, and pushes it only if it then still differs.</summary>
    bool PullsBeforePushing { get; }

    /// <summary>True if a rebuild or a transfer takes its next step without waiting for a timer or an offer.</summary>
    bool ContinuesAtOnce { get; }

    /// <summary>The limit on the recovery traffic that this node receives, or null if there is none.</summary>
    long? MaxBytesPerSecond { get; }

    /// <summary>The time until this node may ask for more rows without exceeding that limit.</summary>
    TimeSpan RateLimitDelay { get; }

    /// <summary>Called before each step.</summary>
    void Observe();

    /// <summary>Called for each message from a peer.</summary>
    void RecordReceived(Message message);

    /// <summary>Called for each batch that this node sends in a transfer without a rate limit.</summary>
    void RecordUnlimitedTransfer();

    /// <summary>Returns the time that clients need before the next message, or zero to send it now.</summary>
    /// <param name="timeout">The timeout of a peer that may be waiting, which the rest stays well below.</param>
    TimeSpan GetRest(TimeSpan timeout);

    /// <summary>Returns the least time that an exchange waits after the response to a request.</summary>
    TimeSpan GetExchangePause(int requestNumber, AntiEntropyOptions options);

    /// <summary>Returns the pause after a page of rows has been added to the Merkle trees.</summary>
    TimeSpan GetBuildPause(bool isFirstBuild, AntiEntropyOptions options);
}
