namespace DynamoKv.Web.UI.Views.Ring.Animation;

/// <summary>An animation update with the current time and new messages, sent at most ten times per second.</summary>
/// <param name="Now">The simulated time, in microseconds.</param>
/// <param name="Rate">Simulated microseconds per real millisecond, or 0 while paused.</param>
/// <param name="Reset">True to discard the messages of earlier frames.</param>
/// <param name="Messages">
/// One row per message: number, sender index, receiver index, style, send time, arrival time, 1 if dropped, and the
/// label: 0 for a symbol, 1 for a value of the selected key, or 2 for a message about another key.
/// </param>
/// <param name="Lost">The IDs of messages that were dropped after their animation started.</param>
public sealed record MotionFrame(
    double Now, double Rate, bool Reset, IReadOnlyList<double[]> Messages, IReadOnlyList<long> Lost)
{
    /// <summary>The label of each message, in the order of <see cref="Messages"/>.</summary>
    public IReadOnlyList<string> Signs { get; init; } = [];

    /// <summary>The operation ID of each message, in the same order. Empty if a message has no operation.</summary>
    public IReadOnlyList<string> Requests { get; init; } = [];

    /// <summary>The ID of the user's in-flight operation, which is emphasized. Empty if there is none.</summary>
    public string Own { get; init; } = "";

    /// <summary>True if a node recovered or a fault healed since the last frame. Clears message losses.</summary>
    public bool IsMended { get; init; }

    /// <summary>True if a reset keeps the crosses of lost messages, because playback has only paused.</summary>
    public bool KeepsLosses { get; init; }

    /// <summary>The maximum number of messages in a frame. Additional messages are omitted.</summary>
    public const int MaxMessages = 300;
}
