namespace DynamoKv.Benchmarks.Serving;

/// <summary>A replicated store under test. Disposing it stops its processes.</summary>
internal interface IBenchmarkStore : IDisposable
{
    string Name { get; }

    IEnumerable<int> ProcessIds { get; }

    /// <summary>Starts the processes, with their data in the folder, and waits until they accept writes.</summary>
    Task StartAsync(string folder);

    /// <summary>Writes every key once.</summary>
    Task LoadAsync(int keys);

    /// <summary>Returns null if the store has no equivalent of the workload.</summary>
    LoadGenerator? CreateGenerator(Workload workload, KeySequence keys);
}
