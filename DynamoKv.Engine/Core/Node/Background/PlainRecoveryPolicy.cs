namespace DynamoKv.Engine.Node.Background;

/// <summary>Sends one small message at a time, with fixed timeouts and pauses. Lessons use these rules.</summary>
internal sealed class PlainRecoveryPolicy : IRecoveryPolicy
{
    public CopyLimits IdleLimits => CopyLimits.Plain;

    public CopyLimits Limits => CopyLimits.Plain;

    public bool AdaptsToLinks => false;

    public bool PullsBeforePushing => false;

    public bool ContinuesAtOnce => false;

    public long? MaxBytesPerSecond => null;

    public TimeSpan RateLimitDelay => TimeSpan.Zero;

    public void Observe()
    {
    }

    public void RecordReceived(Message message)
    {
    }

    public void RecordUnlimitedTransfer()
    {
    }

    public TimeSpan GetRest(TimeSpan timeout) => TimeSpan.Zero;

    public TimeSpan GetExchangePause(int requestNumber, AntiEntropyOptions options) =>
        requestNumber % options.BatchesPerStep == 0 ? options.StepEvery : TimeSpan.Zero;

    public TimeSpan GetBuildPause(bool isFirstBuild, AntiEntropyOptions options) => options.BuildEvery;
}
