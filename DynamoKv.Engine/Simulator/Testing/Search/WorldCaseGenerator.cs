using DynamoKv.Engine.Hunting.Generation;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Generates the runs of a hunt, with faults aimed at what the test did in a run without faults.</summary>
internal sealed class WorldCaseGenerator
{
    private const int MaxClientFaults = 4;
    private const int MaxBurst = 8;
    private const double LateWriteShare = 0.2;
    private const double LateResponseShare = 0.2;

    private static readonly ClientFaultKind[] RequestFaults =
        [ClientFaultKind.DropRequest, ClientFaultKind.LoseResponse, ClientFaultKind.DelayRequest];

    private static readonly TimeSpan MinWindow = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan DefaultAttemptTimeout = new Client.DynamoKvClientOptions().AttemptTimeout;
    private static readonly NetworkOptions DefaultNetwork = new();

    // The means stay close to the default of 1 ms, so that the request times of the first run remain good targets.
    private static readonly Latency[] Latencies =
    [
        DefaultNetwork.Latency,
        Latency.Uniform(TimeSpan.FromMicroseconds(100), TimeSpan.FromMilliseconds(2)),
        Latency.Exponential(TimeSpan.FromMilliseconds(1)),
        Latency.Lognormal(TimeSpan.FromMicroseconds(500), sigma: 1.5),
    ];

    private readonly ScenarioFile _file;
    private readonly FaultTargets _targets;
    private readonly ClientAttempt[] _requests;
    private readonly ClientAttempt[] _writes;

    // The requests whose response another named user of a program can overtake.
    private readonly ClientAttempt[] _racing;
    private readonly NearMisses<WorldCase> _nearMisses = new();
    private readonly LateWrites _lateWrites = new();
    private readonly bool _hasSetup;

    /// <param name="first">The run of <paramref name="file"/> without faults.</param>
    public WorldCaseGenerator(ScenarioFile file, WorldRunResult first)
    {
        var start = first.SetUpAt ?? TimeSpan.Zero;
        var end = (first.SettledAt ?? first.Elapsed) - start;
        (_file, _hasSetup) = (file, first.SetUpAt is not null);
        _requests = [.. first.Attempts.Where(attempt => attempt.SentAt >= start && !(attempt.SentAt >= first.SettledAt))];
        _writes = [.. _requests.Where(attempt => attempt.Operation != OperationKind.Get)];
        var users = first.Steps.Select(step => step.User).ToHashSet();
        _racing = [.. _requests.Where(attempt => users.Count > 1 && users.Contains(attempt.Client))];
        _targets = new FaultTargets(
            TimeSpan.FromMilliseconds((long)Math.Max(end.TotalMilliseconds * 1.5, MinWindow.TotalMilliseconds)),
            [.. _requests.Select(attempt => attempt.Key).Distinct().Where(key => key.Length > 0).Select(Key.Of)],
            [.. _requests.Select(attempt => attempt.SentAt - start).Distinct()]);
    }

    /// <summary>The requests of the first run that faults can affect.</summary>
    public IReadOnlyList<ClientAttempt> Requests => _requests;

    /// <summary>Keeps a passing run, if it is worth extending.</summary>
    public void Learn(WorldCase worldCase, WorldRunResult result, ImmutableArray<WriteSupport> supports)
    {
        var start = result.SetUpAt ?? TimeSpan.Zero;
        var relative = supports.Where(one => one.WrittenAt >= start)
            .Select(one => one with { WrittenAt = one.WrittenAt - start, From = one.From - start, To = one.To - start });
        _nearMisses.Add(worldCase, worldCase.File.Faults, [.. relative]);
        _lateWrites.Learn(worldCase, result);
    }

    /// <summary>Returns a case that depends only on the seed and on the earlier runs.</summary>
    public WorldCase Generate(int run)
    {
        var response = new DeterministicRandom(_file.Seed).Stream(FormattableString.Invariant($"response {run}"));
        if (_racing.Length > 0 && response.NextBool(LateResponseShare))
        {
            return GenerateLateResponse(response);
        }

        var late = new DeterministicRandom(_file.Seed).Stream(FormattableString.Invariant($"late {run}"));
        if (_writes.Length > 0 && late.NextBool(LateWriteShare))
        {
            return _lateWrites.IsEmpty || late.NextBool(0.3) ? GenerateLateWrite(late) : _lateWrites.Aim(late);
        }

        var random = new DeterministicRandom(_file.Seed).Stream(FormattableString.Invariant($"guided {run}"));

        // Most bugs in applications need client faults, which only the random runs add.
        var isGuided = run > RunPlanner.Lookahead && random.NextBool(0.4);
        return (isGuided ? GenerateGuided(random) : GenerateRandom(run)) with { HasSetup = _hasSetup };
    }

    // A late read is the usual cause of stale state in a program's memory, so reads are preferred.
    private WorldCase GenerateLateResponse(DeterministicRandom random)
    {
        var reads = Array.FindAll(_racing, attempt => attempt.Operation == OperationKind.Get);
        var target = Pick(reads.Length > 0 && random.NextBool(0.5) ? reads : _racing, random);
        var file = _file with { Seed = random.NextUInt64() >> 32 };
        return new(file, [new(target.Client, target.Number, ClientFaultKind.DelayResponse)]) { HasSetup = _hasSetup };
    }

    // The write arrives well after its client has given up and retried.
    private WorldCase GenerateLateWrite(DeterministicRandom random)
    {
        var write = Pick(_writes, random);
        var delay = (DefaultAttemptTimeout * 1.5) + UpTo(TimeSpan.FromSeconds(1), random);
        var file = _file with { Seed = random.NextUInt64() >> 32, Network = VaryLatencies(random) };
        return new WorldCase(file, [new(write.Client, write.Number, ClientFaultKind.DelayRequest, delay)])
        {
            HasSetup = _hasSetup,
        };
    }

    private WorldCase GenerateGuided(DeterministicRandom source)
    {
        var (random, extra) = (new SwarmRandom(source), UpTo(_file.Cluster.Node.RequestTimeout * 3, source));
        if (_nearMisses.IsEmpty || random.NextBool(0.5))
        {
            var until = _targets.Until + (random.NextBool(0.5) ? extra : TimeSpan.Zero);
            var fresh = _file with { Seed = source.NextUInt64() >> 32, Network = VaryLatencies(source), Until = until };
            Key? key = _targets.Keys.IsEmpty ? null : random.Pick(_targets.Keys);
            var faults = new AimedFaultGenerator(fresh, key, random).CreatePattern();
            return new WorldCase(fresh with { Faults = faults }, [])
            {
                IsPartitionEstablished = faults is [{ What: PlannedAction.Partition, EarliestStart.Microseconds: 0 }],
            };
        }

        var (parent, support) = _nearMisses.Pick(random);
        var file = parent.File.Faults.IsEmpty ? parent.File with { Until = _targets.Until + extra } : parent.File;
        return parent with { File = file with { Faults = new AimedFaultGenerator(file, support.Key, random).Extend(support) } };
    }

    private WorldCase GenerateRandom(int run)
    {
        var random = new DeterministicRandom(_file.Seed).Stream(FormattableString.Invariant($"run {run}"));
        var file = _file with { Seed = random.NextUInt64() >> 32, Network = VaryLatencies(random) };

        // One kind of fault can hide the bugs that another kind exposes, so most runs leave some kinds out.
        var (hasNodeFaults, hasClientFaults) = random.NextInt32(10) switch
        {
            0 => (false, false),
            < 4 => (true, false),
            < 7 => (false, true),
            _ => (true, true),
        };
        return new WorldCase(
            hasNodeFaults ? AddNodeFaults(file, run, random) : file,
            hasClientFaults && _requests.Length > 0 ? GenerateClientFaults(random) : []);
    }

    private static T Pick<T>(IReadOnlyList<T> items, DeterministicRandom random) =>
        items[random.NextInt32(items.Count)];

    private static TimeSpan UpTo(TimeSpan limit, DeterministicRandom random) =>
        TimeSpan.FromMilliseconds(1 + (long)(limit.TotalMilliseconds * random.NextDouble()));

    // Inserts time at one instant: active faults last longer, later ones are postponed, and no new overlaps arise.
    private static PlannedFault Stretch(PlannedFault fault, Instant pivot, TimeSpan extra) => fault.Start switch
    {
        FaultStart.At { Time: var start } when start > pivot => fault with { Start = new FaultStart.At(start + extra) },
        FaultStart.At { Time: var start } when fault.For is { } length && start + length <= pivot => fault,
        _ => fault with { For = fault.For + extra },
    };

    private NetworkPart VaryLatencies(DeterministicRandom random)
    {
        var network = _file.Network.Options;
        if (network.Latency != DefaultNetwork.Latency || network.Client != DefaultNetwork.Client)
        {
            return _file.Network;
        }

        // A client that is faster than the replicas sees stale reads, so half of the runs have no client latency.
        var client = random.NextBool(0.5) ? network.Client : Latency.Exponential(TimeSpan.FromMicroseconds(500));
        return _file.Network with { Options = network with { Latency = Pick(Latencies, random), Client = client } };
    }

    // A test often lasts a few milliseconds, but timeouts take seconds. The faults are placed within the test's own
    // duration, so that they hit it, and some are then stretched past a timeout.
    private ScenarioFile AddNodeFaults(ScenarioFile file, int run, DeterministicRandom random)
    {
        var limits = FaultScheduleGenerator.LimitsForRun(file.Hunt ?? new HuntPart(), run);
        var faults = FaultScheduleGenerator.Generate(file.Cluster, limits, _targets, random);
        if (faults.IsEmpty || random.NextBool(0.3))
        {
            return file with { Faults = faults, Until = _targets.Until };
        }

        var timeout = random.NextBool(0.7) ? file.Cluster.Node.RequestTimeout : DefaultAttemptTimeout;
        var extra = UpTo(timeout * 3, random);
        var pivot = Pick(faults, random).EarliestStart ?? Instant.Zero;
        return file with
        {
            Faults = [.. faults.Select(fault => Stretch(fault, pivot, extra))],
            Until = _targets.Until + extra,
        };
    }

    private ImmutableArray<ClientFault> GenerateClientFaults(DeterministicRandom random)
    {
        ClientFaultKind[] kinds =
            [.. RequestFaults.Where(_ => random.NextBool(0.5)).DefaultIfEmpty(Pick(RequestFaults, random))];
        var faults = new List<ClientFault>();
        for (var left = 1 + random.NextInt32(MaxClientFaults); left > 0; left--)
        {
            // Retries shift the numbers of later requests, and a burst outlasts a limited number of retries.
            var target = Pick(_writes.Length > 0 && random.NextBool(0.6) ? _writes : _requests, random);
            var first = target.Number + (random.NextBool(0.3) ? 1 + random.NextInt32(3) : 0);
            var count = random.NextBool(0.8) ? 1 : Pick([2, 3, MaxBurst], random);
            var kind = Pick(kinds, random);
            var delay = kind == ClientFaultKind.DelayRequest ? GenerateDelay(random) : TimeSpan.Zero;
            faults.AddRange(Enumerable.Range(first, count).Select(n => new ClientFault(target.Client, n, kind, delay)));
        }

        return [.. faults.DistinctBy(fault => (fault.Client, fault.Request))];
    }

    // Other clients overtake a request after a short delay. After a delay past the timeout, its own retry does.
    private TimeSpan GenerateDelay(DeterministicRandom random)
    {
        var jitter = UpTo(random.NextBool(0.5) ? _targets.Until : TimeSpan.FromSeconds(2), random);
        var delay = random.NextBool(0.6) ? DefaultAttemptTimeout + jitter : jitter;
        return delay < Latency.Longest ? delay : DefaultAttemptTimeout;
    }
}
