// Generates the operations of named clients in open-loop and closed-loop workloads.
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Latencies;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>Starts the open-loop or closed-loop workload of the named clients.</summary>
internal static class ClientLoadStarter
{
    /// <summary>Schedules the first arrival (open loop) or each client's first operation (closed loop).</summary>
    public static void Start(IClientHost host, NamedClientPool clients, ClientLoad load)
    {
        var random = host.RootRandom.Stream("clients");
        var generator = new OperationGenerator(clients, load);
        if (load.Pace is ClientPace.Open open)
        {
            new OpenLoopScheduler(host, clients, load, open, generator, random).ScheduleNext(load.Start);
            return;
        }

        var think = ((ClientPace.Closed)load.Pace).Think;
        foreach (var session in clients.Sessions)
        {
            session.LoopScheduler = new ClosedLoopScheduler(host, clients, load, think, generator, session, random.Stream(session.Name));
            session.LoopScheduler.ScheduleNext(load.Start);
        }
    }
}

/// <summary>Generates operations, drawing random values in a fixed order that faults cannot change.</summary>
internal sealed class OperationGenerator(NamedClientPool clients, ClientLoad load)
{
    private readonly KeyPicker _keys = new(load.Keys);
    private readonly ScriptContext _context = load.Puts == PutMode.LastRead ? new ScriptContext.LastRead() : new ScriptContext.None();

    public LogicalOperation Generate(ClientSession session, DeterministicRandom random, Instant due)
    {
        var key = _keys.Pick(random);
        var share = random.NextDouble();
        var first = clients.Membership.Pick(random);
        var sequence = ++session.GeneratedCount;
        var name = string.Create(CultureInfo.InvariantCulture, $"{session.Name}-{sequence}");
        var definition = CreateOperationDefinition(key, share, name, sequence);
        return new LogicalOperation(clients.PeekNextOperationNumber(), name, definition, due, first, clients.Options.Request);
    }

    private ScriptOperation CreateOperationDefinition(Key key, double share, string name, long sequence)
    {
        if (share < load.GetShare)
        {
            return new ScriptOperation.Get(key);
        }

        if (share < load.GetShare + load.DeleteShare)
        {
            return new ScriptOperation.Delete(key, _context);
        }

        var value = load.Values.IsEmpty ? name : load.Values[(int)(sequence % load.Values.Length)];
        return load.Puts == PutMode.AddToSet
            ? new ScriptOperation.Add(key, name)
            : new ScriptOperation.Put(key, WriteContent.Text(value.PadRight(load.ValueBytes, '.')), _context)
            {
                IsAfterRead = load.Puts == PutMode.Replace,
            };
    }
}

internal sealed class KeyPicker
{
    private readonly KeyChoice _choice;
    private readonly double[] _cumulativeWeights;

    public KeyPicker(KeyChoice choice)
    {
        _choice = choice;
        _cumulativeWeights = new double[choice.Zipf > 0 ? choice.Keys.Length : 0];
        var sum = 0.0;
        for (var index = 0; index < _cumulativeWeights.Length; index++)
        {
            _cumulativeWeights[index] = sum += Math.Pow(index + 1, -choice.Zipf);
        }
    }

    /// <summary>Picks a key, consuming one random value.</summary>
    public Key Pick(DeterministicRandom random)
    {
        if (_cumulativeWeights.Length == 0)
        {
            return _choice.Keys[random.NextInt32(_choice.Keys.Length)];
        }

        var position = Array.BinarySearch(_cumulativeWeights, random.NextDouble() * _cumulativeWeights[^1]);
        return _choice.Keys[Math.Min(position < 0 ? ~position : position + 1, _cumulativeWeights.Length - 1)];
    }
}

/// <summary>Schedules the operations of an open-loop workload at the configured rate.</summary>
internal sealed class OpenLoopScheduler(
    IClientHost host, NamedClientPool clients, ClientLoad load, ClientPace.Open pace, OperationGenerator generator, DeterministicRandom random) : IScheduledTask
{
    private const double MicrosecondsPerSecond = 1_000_000;

    private readonly RateCurve? _curve = pace is { Changes.IsEmpty: true, Bursts: null } ? null : new RateCurve(pace);
    private double _uniformArrivalTime = load.Start.Microseconds;

    /// <inheritdoc/>
    public void Run(in ScheduledEvent due)
    {
        // The draw is made for "auto" too, so that a seed has the same arrivals and keys with any number of clients.
        var number = random.NextInt32(load.Clients);
        var session = clients.AutoClients?.Take(number) ?? clients.Sessions[number];
        var arrival = new Instant(due.Time); // A real run may be late, which must not shift later arrivals.
        var operation = generator.Generate(session, random, arrival);
        ScheduleNext(arrival);
        clients.EnqueueOperation(session, operation);
    }

    public void ScheduleNext(Instant from)
    {
        if ((_curve is null ? NextConstantRateArrival(from) : NextVariableRateArrival(_curve, from)) is not { } next)
        {
            return;
        }

        if (load.Stop is not { } stop || next < stop)
        {
            host.Queue.Enqueue(new ScheduledEvent(next.Microseconds, EventClass.Client, Payload: this));
        }
    }

    private Instant? NextConstantRateArrival(Instant from) => pace.Arrivals == Arrivals.Poisson ? from + SamplePoissonInterval() : NextUniformArrival();

    private Instant? NextVariableRateArrival(RateCurve curve, Instant from)
    {
        var end = load.Stop?.Microseconds ?? double.MaxValue;
        var next = pace.Arrivals == Arrivals.Poisson
            ? curve.FindArrivalTime(from.Microseconds, -Math.Log(LatencySampling.NextPositive(random)), end)
            : curve.FindArrivalTime(_uniformArrivalTime, 1, end);
        _uniformArrivalTime = next ?? end;
        return next < end ? new Instant((long)Math.Round(next.Value)) : null;
    }

    private TimeSpan SamplePoissonInterval() =>
        LatencySampling.FromMicroseconds(-Math.Log(LatencySampling.NextPositive(random)) / pace.PerSecond * MicrosecondsPerSecond);

    // Accumulate the unrounded time so that a rate such as 3 per second does not drift.
    private Instant NextUniformArrival() => new((long)Math.Round(_uniformArrivalTime += MicrosecondsPerSecond / pace.PerSecond));
}

/// <summary>Schedules a client's next operation after the previous response and a think time.</summary>
internal sealed class ClosedLoopScheduler(
    IClientHost host, NamedClientPool clients, ClientLoad load, Latency think, OperationGenerator generator, ClientSession session, DeterministicRandom random) : IScheduledTask
{
    /// <summary>The minimum delay before the next operation when no node accepted the request.</summary>
    public static readonly TimeSpan UnavailableDelay = TimeSpan.FromMilliseconds(10);

    // Ensures that simulated time advances.
    private static readonly TimeSpan MinThinkTime = TimeSpan.FromMicroseconds(1);

    /// <inheritdoc/>
    public void Run(in ScheduledEvent due) =>
        clients.EnqueueOperation(session, generator.Generate(session, random, new Instant(due.Time)));

    public void ScheduleNext(Instant from)
    {
        var thinkTime = think.Draw(random);
        var next = from + (thinkTime > MinThinkTime ? thinkTime : MinThinkTime);
        if (load.Stop is not { } stop || next < stop)
        {
            host.Queue.Enqueue(new ScheduledEvent(next.Microseconds, EventClass.Client, Payload: this));
        }
    }
}
