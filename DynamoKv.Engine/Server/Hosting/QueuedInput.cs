using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// An input that waits: a peer's message, several that came together, or work for which somebody waits.
/// </summary>
internal readonly record struct QueuedInput(NodeId Sender, Message? Message, IReceivedMessages? Several, IHostWork? Work)
{
    private const int BytesOfARow = 256;
    private const int BriefWeight = 64;

    /// <summary>When it came, by the monotonic clock.</summary>
    public long At { get; init; }

    /// <summary>How many inputs of the node it is.</summary>
    public int Count => Several?.Count ?? 1;

    /// <summary>How much of a batch it fills: one message may hold hundreds of rows.</summary>
    public int Weight => Several is null ? 1 : Math.Max(Several.Count, Several.Bytes / BytesOfARow);

    /// <summary>How many messages it is.</summary>
    public int Messages => Work is null ? Count : 0;

    /// <summary>Whether it is a single request or a short frame; a command or a look may take long.</summary>
    public bool IsBrief => Work is (null or PendingRequest) && Weight <= BriefWeight;
}
