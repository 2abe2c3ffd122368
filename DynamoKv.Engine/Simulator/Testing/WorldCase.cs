using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Search;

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

    /// <summary>The users that a program is expected to name while faults are possible.</summary>
    public ImmutableArray<string> Users { get; init; } = [];

    /// <summary>The user of each of a program's requests, in order. If it is empty, the seed decides.</summary>
    public ImmutableArray<string> Order { get; init; } = [];

    /// <summary>True if the order comes from a run with other faults, so that the program need not fit it.</summary>
    public bool IsOrderTentative { get; init; }

    /// <summary>How the order starts, in a run that explores orders. A case with an order has no plan.</summary>
    public OrderPlan? Plan { get; init; }

    /// <summary>The longest real time that each user is known to take between two requests.</summary>
    public ImmutableDictionary<string, TimeSpan> Pauses { get; init; } = ImmutableDictionary<string, TimeSpan>.Empty;

    /// <summary>The pauses before single steps, which other users overtook in an earlier run.</summary>
    public ImmutableDictionary<(string User, int Number), TimeSpan> StepPauses { get; init; } =
        ImmutableDictionary<(string, int), TimeSpan>.Empty;

    /// <summary>True if a program's user continues until it is quiet, so that the run avoids races.</summary>
    public bool AvoidsRaces { get; init; }

    /// <summary>True if users that begin together start by name, so that real time does not decide.</summary>
    public bool StartsByName { get; init; }

    /// <summary>True if a user must be quiet for longer before the first time that another user follows it.</summary>
    public bool WaitsForSlowUsers { get; init; }

    /// <summary>True if the case has a part that only a program's run can apply.</summary>
    public bool RequiresProgram => Test is not null || !Users.IsEmpty || !Order.IsEmpty;

    /// <summary>False if the case must come from a C# test, because its faults name that test's clients.</summary>
    public bool IsFromProgram => RequiresProgram || ClientFaults.All(fault => fault.Client == TestCluster.UnnamedUser);

    /// <summary>True if the order has a named user's request between two requests of another named user.</summary>
    public bool HasInterleavedUsers => Order.RemoveAll(user => user == TestCluster.UnnamedUser) is [_, ..] named
        && OrderSimplifier.CountSwitches(named) >= named.Distinct().Count();

    /// <summary>Returns the case that repeats a run of this case, with the order that its users had.</summary>
    public WorldCase WithOrderOf(WorldRunResult result) => Order.IsEmpty && result.Order.IsEmpty
        ? this
        : this with { Order = result.Order, IsOrderTentative = false, Plan = null };
}
