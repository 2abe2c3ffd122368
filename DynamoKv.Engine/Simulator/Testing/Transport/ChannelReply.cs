using DynamoKv.Client.Transport;

namespace DynamoKv.Engine.Testing.Transport;

/// <summary>What a simulated client receives for one request.</summary>
internal closed record ChannelReply
{
    /// <summary>The node responded to a get, put or delete.</summary>
    public sealed record Responded(ClientResponse Response) : ChannelReply;

    /// <summary>The node responded to a scan.</summary>
    /// <param name="NeededCount">How many members had to respond for the listing to be complete.</param>
    public sealed record Scanned(ListedKeys Page, int RespondingCount, int NeededCount) : ChannelReply;

    /// <summary>No connection could be opened, so the node certainly did not receive the request.</summary>
    public sealed record ConnectionRefused : ChannelReply;

    /// <summary>The connection closed before the response arrived. The node may have executed the request.</summary>
    public sealed record ConnectionBroken : ChannelReply;
}
