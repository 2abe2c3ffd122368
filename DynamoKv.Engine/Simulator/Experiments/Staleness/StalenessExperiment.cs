using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>Runs a <see cref="StalenessPlan"/> on simulated nodes that use the production code.</summary>
internal sealed class StalenessExperiment : IDisposable
{
    private readonly StalenessPlan _plan;
    private readonly SimulationRun _run;
    private readonly PriorityQueue<(Key Key, int Point), (long Due, long Number)> _scheduledReads = new();
    // This dictionary is never enumerated, so its order cannot affect determinism.
    private readonly Dictionary<OperationId, PendingRequest> _pendingRequests = [];
    private readonly List<double> _writeLatencies = [];
    private readonly List<double> _readLatencies = [];
    private readonly Proportion[] _freshByDelay;
    private readonly Proportion[] _freshByVersionLag;
    private readonly DeterministicRandom _siteRandom;
    private int _startedTrials, _failedRequests;
    private long _readSequence;

    private StalenessExperiment(StalenessPlan plan, IStoreFactory stores)
    {
        _plan = plan;
        _freshByDelay = new Proportion[plan.ReadAfter.Length];
        _freshByVersionLag = new Proportion[plan.Versions];
        _siteRandom = new DeterministicRandom(plan.Scenario.Seed).Stream("sites");
        _run = new SimulationRun(plan.Scenario, stores, new RunOptions { IsTracing = false, MaxWaitingEvents = int.MaxValue });
    }

    /// <summary>
    /// Runs all trials of a plan, then disposes of <paramref name="stores"/>, which must start empty.
    /// </summary>
    /// <exception cref="ArgumentException">The scenario, trial count or read delays are invalid.</exception>
    public static StalenessResult Measure(StalenessPlan plan, IStoreFactory stores, CancellationToken stop = default)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(plan.Trials);
        if (plan.ReadAfter.IsDefaultOrEmpty || plan.ReadAfter.Any(after => after < TimeSpan.Zero))
        {
            throw new ArgumentException("ReadAfter must contain at least one delay, and no delay can be negative.", nameof(plan));
        }

        using var experiment = new StalenessExperiment(plan, stores);
        return experiment.Run(stop);
    }

    /// <inheritdoc/>
    public void Dispose() => _run.Dispose();

    private StalenessResult Run(CancellationToken stop)
    {
        while (GetNextRequestTime() is not null || _pendingRequests.Count > 0)
        {
            stop.ThrowIfCancellationRequested();
            if (_run.NextAt is { } next && !(GetNextRequestTime() < next))
            {
                _run.Step();
                ProcessResponses();
            }
            else if (GetNextRequestTime() is { } now)
            {
                _run.RunUntil(now); // No event is due earlier, so this call only advances the clock.
                SendNextRequest(now);
            }
            else
            {
                break; // No events remain, so the pending requests will never complete.
            }
        }

        return new StalenessResult([.. _writeLatencies], [.. _readLatencies], [.. _freshByDelay], _failedRequests + _pendingRequests.Count) { Within = [.. _freshByVersionLag] };
    }

    private Instant? GetNextRequestTime()
    {
        var write = _startedTrials < _plan.Trials
            ? (_plan.Spacing * _startedTrials).Ticks / TimeSpan.TicksPerMicrosecond
            : long.MaxValue;
        var read = _scheduledReads.TryPeek(out _, out var first) ? first.Due : long.MaxValue;
        return Math.Min(write, read) is var due and < long.MaxValue ? new Instant(due) : null;
    }

    private void SendNextRequest(Instant now)
    {
        if (_scheduledReads.TryPeek(out var reading, out var first) && first.Due <= now.Microseconds)
        {
            _scheduledReads.Dequeue();
            SendRequest(reading.Key, reading.Point, _plan.Versions);
        }
        else
        {
            SendRequest(Key.Of($"trial-{_startedTrials++}"), point: null, version: 1);
        }
    }

    private void SendRequest(Key key, int? point, int version)
    {
        var via = ChooseCoordinator(key);
        var operation = _run.NextOperation(via);
        _pendingRequests.Add(operation, new PendingRequest(key, point, version, _run.Now));
        _run.Apply(new RequestAction(via, point is null
            ? new ClientRequest.Put(operation, key, RequestOptions.None, WriteContent.Text(version.ToString(CultureInfo.InvariantCulture)), Context: null, OnlyIfAbsent: false)
            : new ClientRequest.Get(operation, key, RequestOptions.None)));
        ProcessResponses();
    }

    // Picks the first non-replica node, at a random site if the plan uses sites. Falls back to the last replica.
    private NodeId ChooseCoordinator(Key key)
    {
        var n = _plan.Scenario.Node.Quorum.N;
        var replicas = _run.Ring.PreferenceListOf(key, n);
        var site = _plan.DrawsSites ? $"site-{_siteRandom.NextInt32(n) + 1}" : null;
        foreach (var node in _plan.Scenario.Members)
        {
            if (!replicas.Contains(node.Id) && (site is null || node.Rack == site))
            {
                return node.Id;
            }
        }

        return replicas[^1];
    }

    private void ProcessResponses()
    {
        foreach (var response in _run.TakeResponses())
        {
            if (_pendingRequests.Remove(response.Operation, out var request))
            {
                RecordResponse(response, request);
            }
        }
    }

    private void RecordResponse(ClientResponse response, PendingRequest request)
    {
        var latency = (_run.Now - request.SentAt).TotalMilliseconds;
        switch (response)
        {
            case ClientResponse.Written:
                _writeLatencies.Add(latency);
                if (request.Version < _plan.Versions)
                {
                    SendRequest(request.Key, point: null, request.Version + 1);
                    break;
                }

                for (var point = 0; point < _plan.ReadAfter.Length; point++)
                {
                    _scheduledReads.Enqueue((request.Key, point), ((_run.Now + _plan.ReadAfter[point]).Microseconds, ++_readSequence));
                }

                break;
            case ClientResponse.Read read when request.Point is { } point:
                _readLatencies.Add(latency);
                var newest = read.Versions.Siblings.Select(sibling => int.Parse(sibling.ValueAsText(), CultureInfo.InvariantCulture)).DefaultIfEmpty(0).Max();
                _freshByDelay[point] += new Proportion(newest == _plan.Versions ? 1 : 0, 1);
                for (var back = 0; point == 0 && back < _plan.Versions; back++)
                {
                    _freshByVersionLag[back] += new Proportion(newest >= _plan.Versions - back ? 1 : 0, 1);
                }

                break;
            default:
                _failedRequests++;
                break;
        }
    }

    private readonly record struct PendingRequest(Key Key, int? Point, int Version, Instant SentAt);
}
