using DynamoKv.Client;
using DynamoKv.Engine.Testing.Runtime;
using DynamoKv.Engine.Testing.Transport;

namespace DynamoKv.Engine.Testing;

/// <summary>The simulated cluster, clock and randomness of one run of a test.</summary>
/// <remarks>
/// The test runs on one thread, and simulated time advances only while all of its code is waiting. Start concurrent
/// work by calling async methods and awaiting them later. A world and its clients cannot be used after their run.
/// </remarks>
public sealed class SimulatedWorld
{
    private readonly WorldRun _run;
    private readonly WorldNames _names;

    internal SimulatedWorld(WorldRun run)
    {
        _run = run;
        _names = new WorldNames([.. run.Engine.Scenario.Members.Select(member => member.Id)]);
        Nodes = [.. _names.Nodes.Select(node => node.Value)];
        Random = CreateRandom("test");
        Faults = new WorldFaults(run, _names);
    }

    /// <summary>
    /// The simulated clock, which starts at the Unix epoch. Pass it to everything that reads the time or waits.
    /// </summary>
    public TimeProvider Time => _run.Scheduler.Time;

    /// <summary>Random numbers that differ between the runs of a hunt, and are the same in a replay.</summary>
    public Random Random { get; }

    /// <summary>Injects faults by hand.</summary>
    public WorldFaults Faults { get; }

    /// <summary>The names of the nodes that the cluster starts with.</summary>
    public IReadOnlyList<string> Nodes { get; }

    /// <summary>The simulated time since the start of the run.</summary>
    public TimeSpan Elapsed => _run.Engine.Now.SinceStart;

    /// <summary>A snapshot of the gets, puts and deletes that all clients have sent, including retries.</summary>
    /// <remarks>It omits a conditional write that the server ends after reading the key, without writing.</remarks>
    public IReadOnlyList<ClientAttempt> Attempts =>
        _run.Scheduler.IsOver || _run.Scheduler.TryEnter() ? _run.Journal.Attempts : [];

    internal WorldRun Run => _run;

    /// <summary>Creates a real client, with its own retries and failover, that uses the simulated network.</summary>
    /// <param name="name">
    /// The name in stories and faults. Each call creates a new client, so repeating a name models a restarted process.
    /// </param>
    /// <param name="configure">Changes the options, which initially have every node and the simulated clock.</param>
    /// <exception cref="ArgumentException">The name or an option is invalid.</exception>
    public IDynamoKvClient Client(string name, Action<DynamoKvClientOptions>? configure = null)
    {
        var instance = _run.Scheduler.TryEnter() ? _names.AddClient(name) : 0;
        var options = new DynamoKvClientOptions { TimeProvider = Time };
        List<Uri> addresses = [.. _names.Nodes.Select(SimulatedAddresses.Of)];
        addresses.ForEach(options.Nodes.Add);
        configure?.Invoke(options);
        if (options.TimeProvider == TimeProvider.System)
        {
            throw new ArgumentException(
                "A simulated client cannot use the system clock. Leave TimeProvider unchanged.", nameof(configure));
        }

        if (options.Nodes.Except(addresses).Any())
        {
            throw new ArgumentException(
                $"A simulated client can use only these addresses: {string.Join(", ", addresses)}.", nameof(configure));
        }

        var random = CreateRandom(string.Create(CultureInfo.InvariantCulture, $"test/clients/{name}/{instance}"));
        var client = new DynamoKvClient(options, new SimulatedNodeTransport(name, _run.Channel), random);
        if (_run.Scheduler.IsInside)
        {
            _run.Calls.ClientNames[client] = name;
        }

        return client;
    }

    /// <summary>Waits in simulated time.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The delay is negative or longer than 49 days.</exception>
    public Task DelayAsync(TimeSpan delay) => _run.Scheduler.Time.DelayAsync(delay);

    /// <summary>Runs code without generated faults, and waits until the replicas agree. Faults start afterward.</summary>
    /// <param name="setup">Writes the data that the test starts from.</param>
    /// <exception cref="InvalidOperationException">The test has already sent a request, set up or settled.</exception>
    public Task SetUpAsync(Func<Task> setup)
    {
        ArgumentNullException.ThrowIfNull(setup);
        return _run.Scheduler.TryEnter() ? _run.SetUpAsync(setup) : new TaskCompletionSource().Task;
    }

    /// <summary>Requires a condition to be true in at least one run of a hunt. Single runs ignore it.</summary>
    /// <remarks>
    /// Otherwise, the hunt throws <see cref="SimulationMisuseException"/>. Call this method where every run passes,
    /// because a hunt cannot know about a call that it never reaches.
    /// </remarks>
    public void Sometimes(string name, bool condition)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        if (_run.Scheduler.TryEnter())
        {
            _run.Conditions[name] = condition || _run.Conditions.GetValueOrDefault(name);
        }
    }

    /// <summary>Ends all faults, prevents further generated ones, and waits until the cluster has recovered.</summary>
    /// <remarks>
    /// Afterward, earlier requests have finished, all nodes see each other as up, all hints are delivered, and the
    /// replicas of each key are equal. If the scenario disables anti-entropy, the replicas may still differ.
    /// </remarks>
    public Task SettleAsync() => _run.Scheduler.TryEnter() ? _run.SettleAsync() : new TaskCompletionSource().Task;

    /// <summary>Returns the primary replicas of a key, in preference order.</summary>
    /// <exception cref="ArgumentException">The key is invalid.</exception>
    public IReadOnlyList<string> ReplicasOf(string key)
    {
        ArgumentNullException.ThrowIfNull(key);
        if (!_run.Scheduler.TryEnter())
        {
            return Nodes;
        }

        var placement = SettleCheck.GetPlacement(_run.Engine);
        return [.. placement.Current.PreferenceListOf(Key.Of(key), placement.Quorum.N).Select(node => node.Value)];
    }

    /// <summary>Adds a line to the story that is shown if the test fails.</summary>
    public void Note(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (_run.Scheduler.TryEnter())
        {
            _run.Journal.AddNote(WorldNoteKind.Test, text);
        }
    }

    private SeededRandom CreateRandom(string stream) => new(_run.Engine.RootRandom.Stream(stream), _run.Scheduler);
}
