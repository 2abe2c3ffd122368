using DynamoKv.Engine.Testing.Transport;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>The state of one request, which the node may still process after the client has stopped waiting.</summary>
/// <param name="number">The position among all requests of the run, starting at 1.</param>
/// <param name="client">The name of the client.</param>
/// <param name="node">The node that the client contacts.</param>
internal sealed class WorldConnection(int number, string client, NodeId node)
{
    public int Number => number;

    public string Client => client;

    public NodeId Node => node;

    /// <summary>The request, or null for a scan.</summary>
    public ClientRequest? Request { get; set; }

    /// <summary>The prefix and the exclusive start key of a scan.</summary>
    public (string Prefix, Key? After) Range { get; init; }

    /// <summary>The index in the journal, or null for a scan or a condition check.</summary>
    public int? Attempt { get; set; }

    /// <summary>
    /// Runs its continuations synchronously, because Task.WhenAll would otherwise continue on the thread pool.
    /// </summary>
    public TaskCompletionSource<ChannelReply> Reply { get; } = new();

    public CancellationTokenRegistration Cancellation { get; set; }

    public bool IsAccepted { get; set; }

    public bool IsClientWaiting { get; set; } = true;
}
