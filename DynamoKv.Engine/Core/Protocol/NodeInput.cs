namespace DynamoKv.Engine.Protocol;

/// <summary>An input to a node: startup, a message, a client request, a command or a timer.</summary>
/// <remarks>This is a struct because millions of inputs are processed per second.</remarks>
internal readonly record struct NodeInput
{
    private NodeInput(object what, NodeId sender = default)
    {
        What = what;
        Sender = sender;
    }

    /// <summary>The startup input, which a node must receive first and exactly once.</summary>
    public static NodeInput Started => default;

    /// <summary>
    /// The <see cref="Message"/>, <see cref="ClientRequest"/>, <see cref="RequestBatch"/>, <see cref="NodeCommand"/>,
    /// <see cref="BatchedReadResponse"/> or <see cref="NodeTimer"/> to process, or null for startup.
    /// </summary>
    public object? What { get; }

    /// <summary>The sender of a message, or the default value for other inputs.</summary>
    public NodeId Sender { get; }

    public static NodeInput MessageReceived(NodeId sender, Message message) => new(message, sender);

    public static NodeInput ResponseReceived(NodeId sender, BatchedReadResponse response) => new(response, sender);

    public static NodeInput RequestReceived(ClientRequest request) => new(request);

    public static NodeInput RequestsReceived(RequestBatch batch) => new(batch);

    public static NodeInput CommandReceived(NodeCommand command) => new(command);

    public static NodeInput TimerFired(NodeTimer timer) => new(timer);
}
