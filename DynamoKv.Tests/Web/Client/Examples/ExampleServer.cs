using DynamoKv.Client;
using DynamoKv.Tests.Api;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>A server on loopback, with clients whose timeouts are too long to fire on a busy machine.</summary>
public sealed class ExampleServer : ListeningServer
{
    public Uri Address => Client.BaseAddress!;

    public DynamoKvClient Connect() => new(CreateOptions());

    public DynamoKvClient Connect(HttpClient http) => new(CreateOptions(), http);

    private DynamoKvClientOptions CreateOptions() => new()
    {
        Nodes = { Address },
        ConnectTimeout = TimeSpan.FromMinutes(2),
        AttemptTimeout = TimeSpan.FromMinutes(2),
    };
}
