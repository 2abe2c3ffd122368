using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Searches for a case in which a test fails, and shrinks it. The caller decides how a case is run.</summary>
/// <param name="file">The seed, the cluster, the network and the limits on faults.</param>
/// <param name="test">The name of the test in a program's suite, or null.</param>
/// <param name="hasFaults">False to try only the orders of a program's users.</param>
internal sealed class WorldSearch(ScenarioFile file, string? test = null, bool hasFaults = true)
{
    // With faults, one in this many runs tries a new order instead, as long as there is one.
    private const int OrderInterval = 3;

    private WorldCaseGenerator? _generator;
    private ImmutableArray<string> _users = [];
    private bool _hasSetup;

    // A generated case whose order a pause has spoiled, before the search knew of that pause.
    private WorldCase? _spoiled;

    /// <summary>The case of the first run, which has no faults. After that run, it also has its order.</summary>
    public WorldCase Plain { get; private set; } =
        new(file, []) { Test = test, AvoidsRaces = true, StartsByName = true };

    /// <summary>What the passing runs have tried.</summary>
    public FaultCoverage Coverage { get; } = new();

    public OrderSearch Orders { get; } = new();

    /// <summary>Returns the case of a run. It is <see cref="Plain"/> until the search has learned from a run.</summary>
    /// <param name="run">The number of the run, starting at 1.</param>
    public WorldCase GetCase(int run)
    {
        if (_generator is null)
        {
            return Plain;
        }

        var explores = !hasFaults || (Orders.HasUntried && (Coverage.Runs + 1) % OrderInterval == 0);
        var worldCase = explores ? PlanOrder(run) : _spoiled ?? _generator.Generate(run);
        return Orders.AddPauses(worldCase with { Test = test, Users = _users, AvoidsRaces = false });
    }

    /// <summary>Takes the result of the latest case, at which the later cases aim their faults.</summary>
    public void Learn(WorldCase worldCase, WorldRunResult result)
    {
        if (_generator is null)
        {
            _generator = new WorldCaseGenerator(file with { Seed = GetGeneratorSeed() }, result);
            Plain = Plain.WithOrderOf(result) with { StartsByName = false };
            (_users, _hasSetup) = (result.Users, result.SetUpAt is not null);
            Orders.LearnFirstRun(result);
        }
        else
        {
            var hasNewPause = Orders.Learn(worldCase.Plan, result);
            _spoiled = worldCase.Plan is not null ? _spoiled : hasNewPause ? worldCase : null;
        }

        if (result.HasPassed)
        {
            var observer = new RunObserver(worldCase.File, result.SettledAt ?? result.Elapsed);
            observer.Read(result.Log, result.SetUpAt ?? TimeSpan.Zero);
            _generator.Learn(worldCase with { Plan = null, StartsByName = false }, result, observer.Lineage.Finish());
            Coverage.Add(worldCase, result, observer);
        }
    }

    /// <summary>Returns the first run that fails, or null if all of them pass.</summary>
    /// <param name="execute">Runs a case. It also receives the number of the run, starting at 1.</param>
    public FailedRun? FindFailure(int runs, Func<WorldCase, int, WorldRunResult> execute)
    {
        for (var done = 0; done < runs; done++)
        {
            var run = done + 1;
            var worldCase = GetCase(run);
            var result = execute(worldCase, run);
            Learn(worldCase, result);
            if (!result.HasPassed)
            {
                return new FailedRun(worldCase, result, run, FormattableString.Invariant(
                    $"The test failed in run {run:N0} of {runs:N0} (seed {file.Seed})"));
            }
        }

        return null;
    }

    /// <summary>Shrinks a failure in one of the generated cases. If canceled, returns the best case so far.</summary>
    public FailedRun Shrink(
        FailedRun failure,
        Func<WorldCase, WorldRunResult> execute,
        Func<WorldRunResult, bool> isSameFailure,
        CancellationToken cancellationToken)
    {
        var shrinker = new WorldCaseShrinker(file, _generator!.Requests, execute, isSameFailure, cancellationToken);
        var (minimal, result) = shrinker.Shrink(failure.Case, failure.Result);
        return failure with
        {
            Case = minimal,
            Result = result,
            HasVariedLatency = minimal.File.Network != file.Network,
            IsPartlyShrunk = shrinker.HasStoppedEarly,
        };
    }

    // The cluster keeps the seed and the latencies of the first run, so the same steps get the same responses.
    private WorldCase PlanOrder(int run)
    {
        var random = new DeterministicRandom(GetGeneratorSeed()).Stream(FormattableString.Invariant($"order {run}"));
        return new(file, []) { HasSetup = _hasSetup, Plan = Orders.Plan(random.NextUInt64()) };
    }

    // Tests with the same requests would otherwise get the same faults.
    private ulong GetGeneratorSeed() =>
        test is null ? file.Seed : new DeterministicRandom(file.Seed).Stream($"test {test}").NextUInt64();
}
