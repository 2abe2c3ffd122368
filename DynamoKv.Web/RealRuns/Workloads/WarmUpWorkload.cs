using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>
/// The load that runs before time zero, so that the runtime has compiled the request path of the nodes and the
/// driver. Its reads and writes enter at random nodes, and every node is the first replica of some key.
/// </summary>
internal static class WarmUpWorkload
{
    /// <summary>
    /// Enough to compile the code of every role. This program optimizes a method only after 1,024 calls
    /// (CallCountThreshold in Directory.Build.props), so code that runs once per request is optimized during the run.
    /// </summary>
    public const int AttemptsPerNode = 400;

    private const int KeysPerNode = 2;
    private const int MaxCandidateKeys = 10_000;
    private const double DeleteShare = 0.1;

    /// <summary>The time after which the clients stop, however few requests they have sent.</summary>
    public static readonly TimeSpan MaxDuration = TimeSpan.FromSeconds(8);

    /// <summary>The additional time in which the last requests must complete.</summary>
    public static readonly TimeSpan DrainTime = TimeSpan.FromSeconds(30);

    public static Scenario For(Scenario scenario) => scenario with
    {
        Network = new NetworkOptions(),
        Clients = new ClientOptions
        {
            Load = new ClientLoad
            {
                Clients = scenario.Members.Length,
                Stop = Instant.After(MaxDuration),
                Pace = new ClientPace.Closed(Latency.Constant(TimeSpan.Zero)),
                Keys = new KeyChoice(ChooseKeys(scenario)),
                GetShare = 0,
                Puts = PutMode.Replace,

                // Tombstones cause background work, so only a workload with deletes pays for them.
                DeleteShare = scenario.Clients?.Load is { DeleteShare: > 0 } ? DeleteShare : 0,
            },
        },
    };

    private static ImmutableArray<Key> ChooseKeys(Scenario scenario)
    {
        var ring = HashRing.Build(scenario.Members, scenario.Ring);
        return
        [
            .. Enumerable.Range(1, MaxCandidateKeys).Select(WarmUpKeys.Create)
                .GroupBy(key => ring.PreferenceListOf(key, 1)[0])
                .SelectMany(keys => keys.Take(KeysPerNode)),
        ];
    }
}
