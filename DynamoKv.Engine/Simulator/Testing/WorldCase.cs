using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Testing;

/// <summary>Everything that determines one run of a test. The same case gives the same run.</summary>
/// <param name="File">
/// The seed, the cluster, the network and the planned faults, which end at <see cref="ScenarioFile.Until"/> or when the
/// test settles the world. The workload, the recorded actions and the assertions are ignored.
/// </param>
/// <param name="ClientFaults">Faults of single requests. They do not apply after the test settles the world.</param>
internal sealed record WorldCase(ScenarioFile File, ImmutableArray<ClientFault> ClientFaults)
{
    /// <summary>The name of the test in a program's suite, or null if the program names no test.</summary>
    public string? Test { get; init; }

    /// <summary>True if the test has a setup phase, so that the times of the faults count from its end.</summary>
    public bool HasSetup { get; init; }

    /// <summary>True if the nodes have already noticed a partition that starts at time 0.</summary>
    public bool IsPartitionEstablished { get; init; }
}
