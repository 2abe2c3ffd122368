// The data that the browser needs to animate in-flight messages.

namespace DynamoKv.Web.UI.Views.Ring.Animation;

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

    public static MessageStyle GetStyle(Message message) => message switch
    {
        Message.ForwardedRequest => MessageStyle.Request,
        Message.ReplicaPut => MessageStyle.ReplicaWrite,
        Message.ReplicaPutAcknowledged or Message.ReadRepairAcknowledged => MessageStyle.Acknowledgement,
        Message.ReplicaGet => MessageStyle.ReplicaRead,
        Message.ReadRepair => MessageStyle.ReadRepair,
        Message.Ping or Message.Pong => MessageStyle.Ping,
        Message.HintDelivery => MessageStyle.Handoff,
        Message.HintAcknowledged => MessageStyle.Acknowledgement,
        Message.OfTransfer => MessageStyle.Transfer,
        Message.OfMembership or Message.OfAntiEntropy or Message.OfReaping => MessageStyle.Background,
        _ => MessageStyle.Response,
    };

    public static MessageStyle GetStyle(SeenMessage message) => message switch
    {
        SeenMessage.Request => MessageStyle.Request,
        SeenMessage.Copy => MessageStyle.ReplicaWrite,
        SeenMessage.Acknowledgement => MessageStyle.Acknowledgement,
        SeenMessage.Repair => MessageStyle.ReadRepair,
        _ => MessageStyle.Response,
    };
}
