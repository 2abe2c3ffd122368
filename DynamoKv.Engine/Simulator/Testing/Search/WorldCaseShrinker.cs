using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Makes a failing case smaller and simpler while the test keeps failing in the same way.</summary>
/// <param name="plain">The scenario of the first run, without generated faults or varied latencies.</param>
/// <param name="requests">The requests of the first run.</param>
/// <param name="execute">Runs a case.</param>
/// <param name="isSameFailure">Returns true if a run shows the failure that is being shrunk.</param>
internal sealed class WorldCaseShrinker(
    ScenarioFile plain,
    IReadOnlyList<ClientAttempt> requests,
    Func<WorldCase, WorldRunResult> execute,
    Func<WorldRunResult, bool> isSameFailure,
    CancellationToken cancellationToken)
{
    public const int MaxRuns = 2_000;

    // Bounds the work for long tests. A limit on real time would make the result depend on the machine.
    private const long MaxEvents = 10_000_000;
    private const int OtherSeeds = 8;
    private const int MaxSingleFaultTargets = 12;

    private WorldCase _best = null!;
    private WorldRunResult _bestResult = null!;
    private int _runs;
    private long _events;

    /// <summary>True if shrinking was canceled or reached a limit.</summary>
    public bool HasStoppedEarly =>
        _runs >= MaxRuns || _events >= MaxEvents || cancellationToken.IsCancellationRequested;

    /// <summary>Estimates the cost of a run. An endless loop is expensive even if it logs nothing.</summary>
    public static long EstimateEvents(WorldRunResult result) =>
        Math.Max(result.Log.Count, result.Problem is null ? 1 : WorldLimits.Default.MaxSteps / 4);

    public (WorldCase Case, WorldRunResult Result) Shrink(WorldCase failing, WorldRunResult result)
    {
        (_best, _bestResult) = (failing.WithOrderOf(result), result);
        WorldCase before;
        do
        {
            before = _best;
            RemoveFaults();
            _ = SmallerCases().Concat(SimplerCases()).Any(Accept) || AcceptFewerSwitches() || AcceptShorterRun();
        }
        while (!ReferenceEquals(before, _best));

        return (_best, _bestResult);
    }

    // A fault or a latency changes all later random choices, so a smaller case may fail only with another seed.
    private static IEnumerable<WorldCase> WithSeeds(WorldCase worldCase) => Enumerable.Range(1, OtherSeeds)
        .Select(seed => worldCase with { File = worldCase.File with { Seed = (ulong)seed } })
        .Prepend(worldCase);

    private static IEnumerable<ClientFault> Simplify(ClientFault fault)
    {
        if (fault.Kind == ClientFaultKind.DelayRequest)
        {
            yield return fault with { Kind = ClientFaultKind.DropRequest, Delay = default };
            yield return fault with { Kind = ClientFaultKind.LoseResponse, Delay = default };
            if (fault.Delay.Ticks % TimeSpan.TicksPerSecond != 0)
            {
                yield return fault with { Delay = TimeSpan.FromSeconds(Math.Ceiling(fault.Delay.TotalSeconds)) };
            }
        }
    }

    // The predicates complete synchronously, so these tasks are already complete and stay on this thread.
    private void RemoveFaults()
    {
        Remove(_best.File.Faults, faults => _best with { File = _best.File with { Faults = faults } });
        Remove(_best.ClientFaults, faults => _best with { ClientFaults = faults });

        void Remove<T>(ImmutableArray<T> faults, Func<ImmutableArray<T>, WorldCase> toCase) =>
            ListShrinker.ShrinkAsync(faults, fewer => new(Accept(toCase(fewer)))).GetAwaiter().GetResult();
    }

    private IEnumerable<WorldCase> SmallerCases()
    {
        var (file, clientFaults) = _best;
        var single =
            from request in requests.OrderBy(one => one.Operation == OperationKind.Get).Take(MaxSingleFaultTargets)
            from kind in new[] { ClientFaultKind.DropRequest, ClientFaultKind.LoseResponse }
            where file.Faults.Length + clientFaults.Length > 1
            select Replace(plain, [new ClientFault(request.Client, request.Number, kind)]);

        // Without a fault, its retries are not sent either, so the client's later requests have lower numbers.
        var renumbered =
            from removed in clientFaults
            from shift in Enumerable.Range(1, 2)
            let others = clientFaults.Remove(removed)
            where others.Any(one => one.Client == removed.Client && one.Request > removed.Request)
            select Replace(file, [.. others
                .Select(one => one.Client == removed.Client && one.Request > removed.Request
                    ? one with { Request = Math.Max(1, one.Request - shift) }
                    : one)
                .DistinctBy(one => (one.Client, one.Request))]);

        var reseeded = file.Faults.Select(one => _best with { File = file with { Faults = file.Faults.Remove(one) } })
            .Concat(clientFaults.Select(one => _best with { ClientFaults = clientFaults.Remove(one) }))
            .SelectMany(WithSeeds);
        var constant = file.Network == plain.Network
            ? []
            : WithSeeds(_best with { File = file with { Network = plain.Network } });
        return single.Concat(constant).Concat(renumbered).Concat(reseeded);
    }

    private IEnumerable<WorldCase> SimplerCases()
    {
        var (file, clientFaults) = _best;
        var nodes =
            from fault in file.Faults
            from simpler in FaultSimplifier.Simplify(fault)
            select file with { Faults = file.Faults.Replace(fault, simpler) };
        if (file.Faults.IsEmpty && file.Until != plain.Until)
        {
            nodes = nodes.Append(file with { Until = plain.Until });
        }

        var clients =
            from fault in clientFaults
            from simpler in Simplify(fault)
            select Replace(file, clientFaults.Replace(fault, simpler));
        return nodes.Where(one => ScenarioFileValidator.FindFirstError(one) is null)
            .Select(one => Replace(one, clientFaults))
            .Concat(clients);
    }

    // The program may not follow a proposed order, so only the order that happened counts.
    private bool AcceptFewerSwitches()
    {
        var (switches, attempts) = (OrderSimplifier.CountSwitches(_best.Order), _bestResult.Attempts.Length);
        return OrderSimplifier.Simplify(_best.Order).Any(order => Accept(
            _best with { Order = order },
            result => OrderSimplifier.CountSwitches(result.Order) < switches && result.Attempts.Length <= attempts));
    }

    // The seed also drives the test's own random choices, so another seed may fail after fewer requests.
    private bool AcceptShorterRun() => WithSeeds(_best).Skip(1)
        .Any(one => Accept(one, result => result.Attempts.Length < _bestResult.Attempts.Length));

    private bool Accept(WorldCase candidate) => Accept(candidate, _ => true);

    private bool Accept(WorldCase candidate, Func<WorldRunResult, bool> isImprovement)
    {
        if (HasStoppedEarly)
        {
            return false;
        }

        WorldRunResult result;
        try
        {
            result = execute(candidate with { IsOrderTentative = !candidate.Order.IsEmpty });
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return false;
        }

        _runs++;
        _events += EstimateEvents(result);
        if (!isImprovement(result) || !isSameFailure(result))
        {
            return false;
        }

        (_best, _bestResult) = (candidate.WithOrderOf(result), result);
        return true;
    }

    private WorldCase Replace(ScenarioFile file, ImmutableArray<ClientFault> clientFaults) =>
        _best with { File = file, ClientFaults = clientFaults };
}
