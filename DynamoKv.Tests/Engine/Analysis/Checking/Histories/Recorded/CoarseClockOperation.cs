using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

/// <summary>An operation of a generated history, with its own definition of order.</summary>
/// <param name="Index">The position in the order of invocation.</param>
/// <param name="Call">"read", "write", "cas", "delete" or "add".</param>
internal sealed record CoarseClockOperation(int Index, int Client, string Call, long Start)
{
    /// <summary>The value that was written or returned. The elements of a set are separated by bars.</summary>
    public string? Value { get; set; }

    public string? Expected { get; set; }

    public long End { get; set; }

    public HistoryOutcome Outcome { get; set; } = HistoryOutcome.Info;

    public bool IsOk => Outcome == HistoryOutcome.Ok;

    public bool IsRead => Call == "read";

    public bool Precedes(CoarseClockOperation other) =>
        IsOk && (End < other.Start || (Client == other.Client && Index < other.Index));
}
