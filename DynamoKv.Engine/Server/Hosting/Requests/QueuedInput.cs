using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting.Requests;

/// <summary>An entry in the input queue: a peer message, a frame of messages or a work item.</summary>
internal readonly record struct QueuedInput(NodeId Sender, Message? Message, IReceivedMessages? Frame, IHostWorkItem? Work)
{
    public long ArrivalTimestamp { get; init; }

    public int InputCount => Frame?.Count ?? 1;

    /// <summary>The input's cost toward the batch size limit.</summary>
    public int Weight => Frame?.Weight ?? 1;

    public int MessageCount => Work is null ? InputCount : 0;
}
