using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Testing;

/// <summary>Everything that determines one run of a test. The same case gives the same run.</summary>
/// <param name="File">
/// The seed, the cluster, the network and the planned faults, which end at <see cref="ScenarioFile.Until"/> or when the
/// test settles the world. The workload, the recorded actions and the assertions are ignored.
/// </param>
/// <param name="ClientFaults">Faults of single requests. They do not apply after the test settles the world.</param>
internal sealed record WorldCase(ScenarioFile File, ImmutableArray<ClientFault> ClientFaults);
