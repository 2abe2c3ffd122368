using DynamoKv.Client;
using DynamoKv.Client.Retries;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Simulation.Runtime.DotNetClients;

/// <summary>What one <see cref="DynamoKvClient"/> remembers about its addresses, and its retry budget.</summary>
internal sealed class DotNetClientInstance
{
    private readonly IClientHost _host;
    private readonly TimeProvider _time;
    private readonly DeterministicRandom _random;
    private readonly BackoffPolicy _policy;
    private readonly TimeSpan _attemptTimeout;
    private DotNetAddressList? _addresses;

    public DotNetClientInstance(ClientRetry retry, IClientHost host, DeterministicRandom random)
    {
        (_host, _time, _random, _attemptTimeout) = (host, new RunTimeProvider(host), random, retry.Timeout);
        _policy = new BackoffPolicy(CreateOptions(retry), _time, new JitterSource(random));
    }

    /// <summary>The default options of the client, as a scenario's settings.</summary>
    public static ClientRetry Defaults { get; } = ToRetry(new ClientRetryOptions());

    /// <summary>Converts a scenario's settings to the client's options. The budget is rounded up.</summary>
    public static ClientRetryOptions CreateOptions(ClientRetry retry) => new()
    {
        MaxAttempts = retry.Max + 1,
        InitialDelay = retry.Backoff,
        MaxDelay = retry.LongestBackoff,

        // The nearest double to a percentage can be slightly larger than it.
        Budget = (int)Math.Ceiling(Math.Round(retry.Budget * new ClientRetryOptions().Budget, 9)),
    };

    /// <summary>Starts a request. Nodes are identified by their indexes in the node table.</summary>
    /// <param name="client">The named client that sends the request.</param>
    /// <param name="members">The client's addresses. When they change, it forgets what it has learned.</param>
    /// <param name="via">The node for the first attempt, or null to let the client choose.</param>
    public DotNetRequest Start(string client, int[] members, ClientRequest request, int? via)
    {
        if (_addresses is null || !_addresses.Nodes.AsSpan().SequenceEqual(members))
        {
            _addresses = CreateAddresses(members);
        }

        var addresses = _addresses;
        var first = via is null
            ? addresses.Choose(client, request)
            : addresses.Rotation.Choose(address => members[address] == via);
        if (first < 0)
        {
            // A script step can name a node that is not a member.
            (addresses, first) = (CreateAddresses([via!.Value, .. members]), 0);
        }

        return new DotNetRequest(new RequestAttempts(addresses.Rotation, _policy, _time, first), addresses);
    }

    private static ClientRetry ToRetry(ClientRetryOptions options) =>
        new(options.MaxAttempts - 1, DynamoKvClientOptions.DefaultAttemptTimeout)
        {
            Backoff = options.InitialDelay,
            LongestBackoff = options.MaxDelay,
            Policy = RetryPolicyKind.DotNetClient,
        };

    private DotNetAddressList CreateAddresses(int[] nodes) =>
        new(_host, nodes, _time, _random.NextDouble(), _attemptTimeout);

    private sealed class RunTimeProvider(IClientHost host) : TimeProvider
    {
        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => host.Now.Microseconds * TimeSpan.TicksPerMicrosecond;
    }

    private sealed class JitterSource(DeterministicRandom source) : Random
    {
        public override double NextDouble() => source.NextDouble();
    }
}
