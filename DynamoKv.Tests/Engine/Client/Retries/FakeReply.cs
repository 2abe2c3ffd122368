using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Retries;

/// <summary>How a scripted node handles one attempt.</summary>
internal sealed record FakeReply
{
    public static FakeReply Success { get; } = new();

    public static FakeReply Hang { get; } = new() { Hangs = true };

    public static FakeReply Unknown { get; } = new() { Outcome = WriteOutcome.Unknown };

    public static FakeReply ConditionFailed { get; } = new() { Outcome = WriteOutcome.ConditionFailed };

    public static FakeReply Unreachable { get; } = Fail(DynamoKvError.Unreachable);

    public static FakeReply Unavailable { get; } = Fail(DynamoKvError.Unavailable, 503);

    public static FakeReply NoQuorum { get; } = Unavailable with { IsQuorumFailure = true };

    public WriteOutcome Outcome { get; init; } = WriteOutcome.Applied;

    public bool Hangs { get; init; }

    public TimeSpan Delay { get; init; }

    /// <summary>True if the headers of a get's response arrive without the delay.</summary>
    public bool StartsAtOnce { get; init; }

    public DynamoKvError? Error { get; init; }

    public int? Status { get; init; }

    public TimeSpan? RetryAfter { get; init; }

    public bool IsIncompleteListing { get; init; }

    public bool IsQuorumFailure { get; init; }

    public bool MayApply => Error is null && Outcome is WriteOutcome.Applied or WriteOutcome.Unknown;

    public static FakeReply Fail(DynamoKvError error, int? status = null) => new() { Error = error, Status = status };
}
