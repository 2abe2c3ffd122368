using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>
/// One run of a program, whose tests follow each other. It hands out their cases, and keeps a bounded number of their
/// results. Not thread-safe.
/// </summary>
/// <param name="getCase">Returns the case of a test. The name is null until the program names its first test.</param>
/// <param name="learn">Receives the result of each test that has sent a request, as soon as the test ends.</param>
internal sealed class SuiteRun(Func<string?, WorldCase> getCase, Action<WorldCase, WorldRunResult>? learn = null)
{
    private readonly HashSet<string> _names = [];
    private readonly List<WorldCase> _cases = [];
    private readonly RecentResults _results = new();
    private WorldCase? _selected;

    /// <summary>The case of the requests that precede the first named test, if there is one.</summary>
    public WorldCase Start { get; } = getCase(null);

    /// <summary>The only test that the program needs to run, or null.</summary>
    public string? SelectedTest => _selected?.Test;

    public bool HasNamedTests => _names.Count > 0;

    /// <summary>The cases that repeat the tests that have ended. Tests without a request are left out.</summary>
    public IReadOnlyList<WorldCase> Cases => _cases;

    /// <summary>The selected test. Without one, the first test that reached a limit, or else the last test.</summary>
    public (WorldCase Case, WorldRunResult Result) Focus { get; private set; }

    /// <summary>The first <see cref="WorldRunResult.LateRequest"/> of any test, or null.</summary>
    public string? LateRequest { get; private set; }

    /// <summary>Plans a run of one test. If the program also runs other tests, they have no faults.</summary>
    public static SuiteRun Select(WorldCase worldCase)
    {
        // A replay knows only this case, so the other tests use nothing of it that a search or shrinking varies.
        var (network, defaults) = (worldCase.File.Network, new NetworkOptions());
        var options = network.Options with { Latency = defaults.Latency, Client = defaults.Client };
        var plain = worldCase.File with { Seed = 1, Faults = [], Network = network with { Options = options } };
        return new(test => test == worldCase.Test ? worldCase : new(plain, []) { Test = test, AvoidsRaces = true })
        {
            _selected = worldCase,
        };
    }

    /// <summary>Returns the case of the next test, or null if this run has already had a test of that name.</summary>
    public WorldCase? BeginTest(string name) => _names.Add(name) ? getCase(name) : null;

    public bool HasBegun(string name) => _names.Contains(name);

    /// <summary>Returns the result of one of the <see cref="Cases"/>, or null if it is no longer kept.</summary>
    public WorldRunResult? FindResult(string? test) => test == Focus.Case.Test ? Focus.Result : _results.Find(test);

    /// <summary>Records the result of a test. Call it after the next test's <see cref="BeginTest"/>.</summary>
    public void EndTest(WorldCase worldCase, WorldRunResult result)
    {
        LateRequest ??= result.LateRequest;
        var isSelected = _selected is not null && worldCase.Test == _selected.Test;
        if (Focus.Result is null || isSelected || (_selected is null && Focus.Result.Problem is null))
        {
            Focus = (worldCase, result);
        }

        // What precedes a suite's first test, such as the start of a server, is not a test unless it asks for faults.
        var isPreparation = worldCase.Test is null && HasNamedTests && result.SetUpAt is null;
        if (!result.Attempts.IsEmpty && (isSelected || (_selected is null && !isPreparation)))
        {
            _cases.Add(worldCase.WithOrderOf(result));
            _results.Add(worldCase.Test, result);
            learn?.Invoke(worldCase, result);
        }
    }
}
