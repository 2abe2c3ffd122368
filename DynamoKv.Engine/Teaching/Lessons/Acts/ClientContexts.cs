using System.Collections.Concurrent;

namespace DynamoKv.Engine.Lessons.Acts;

/// <summary>Tracks the latest context for each client and key, as a client library would. Thread-safe.</summary>
internal sealed class ClientContexts
{
    private readonly ConcurrentDictionary<(string Client, Key Key), CausalContext> _contexts = [];

    /// <summary>Returns the client's latest context for the key, or null if it has none.</summary>
    public CausalContext? Of(string client, Key key) => _contexts.GetValueOrDefault((client, key));

    public void Learn(string client, Key key, ClientResponse response)
    {
        if (response.GetContext() is { } context)
        {
            _contexts[(client, key)] = context;
        }
    }
}
