using DynamoKv.Client;
using DynamoKv.Client.Retries;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Simulation.Runtime.DotNetClients;

/// <summary>What one <see cref="DynamoKvClient"/> remembers: the health of its nodes, and its retry budget.</summary>
internal sealed class DotNetClientInstance
{
    private readonly TimeProvider _time;
    private readonly DeterministicRandom _random;
    private readonly BackoffPolicy _policy;
    private (int[] Members, NodeRotation Rotation)? _known;

    public DotNetClientInstance(ClientRetry retry, Func<Instant> now, DeterministicRandom random)
    {
        (_time, _random) = (new RunTimeProvider(now), random);
        var options = new ClientRetryOptions
        {
            MaxAttempts = retry.Max + 1,
            InitialDelay = retry.Backoff,
            MaxDelay = retry.LongestBackoff,
        };
        options.Budget = (int)Math.Ceiling((decimal)retry.Budget * options.Budget);
        _policy = new BackoffPolicy(options, _time, new JitterSource(random));
    }

    /// <summary>Starts a request. Nodes are identified by their indexes in the node table.</summary>
    /// <param name="members">The client's addresses. When they change, it forgets the health of the nodes.</param>
    /// <param name="preferred">The nodes to choose from for the first attempt. If empty, all members.</param>
    public DotNetRequest Start(int[] members, int[] preferred)
    {
        if (_known?.Members.AsSpan().SequenceEqual(members) != true)
        {
            _known = (members, CreateRotation(members));
        }

        var rotation = _known!.Value.Rotation;
        var first = preferred is [] ? rotation.Choose() : rotation.Choose(node => preferred.Contains(members[node]));
        if (first < 0)
        {
            // A script step can name a node that is not a member.
            int[] extended = [preferred[0], .. members];
            return new DotNetRequest(new RequestAttempts(CreateRotation(extended), _policy, _time, 0), extended);
        }

        return new DotNetRequest(new RequestAttempts(rotation, _policy, _time, first), members);
    }

    private NodeRotation CreateRotation(int[] nodes) =>
        new([.. nodes.Select(_ => AttemptFailure.Address)], _time, _random.NextDouble());

    private sealed class RunTimeProvider(Func<Instant> now) : TimeProvider
    {
        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => now().Microseconds * TimeSpan.TicksPerMicrosecond;
    }

    private sealed class JitterSource(DeterministicRandom source) : Random
    {
        public override double NextDouble() => source.NextDouble();
    }
}
