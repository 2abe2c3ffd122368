// The combinations of a membership procedure and one fault.
namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>A membership change. LeaveN removes as many members as a key has replicas.</summary>
internal enum ChangeProcedure
{
    JoinOne, JoinThree, LeaveOne, LeaveTwo, LeaveN, Swap, Move, RaiseN, LowerN, Forget, Replace,
}

/// <summary>What happens to the targets. Loss destroys a machine for good, and the other faults end.</summary>
internal enum ChangeFault { Partition, Pause, Crash, OutboundCut, InboundCut, Loss }

/// <summary>What a change does with a member.</summary>
internal enum ChangeRole { Joining, Leaving, Staying }

/// <summary>When the fault starts. A fault before the commit has outlasted the timeout for a lost member.</summary>
internal enum FaultTiming { BeforeCommit, AfterCommit, MidTransfer }

/// <summary>One procedure with one fault.</summary>
/// <param name="IsGroup">True if the fault applies to the members with the target role, instead of only one.</param>
/// <param name="ForgetVia">The role of the member that receives the forget command, or null if none does.</param>
internal sealed record ChangeCase(
    ChangeProcedure Procedure, int N, ChangeFault Fault, ChangeRole Target, bool IsGroup, FaultTiming Timing,
    ChangeRole? ForgetVia)
{
    public static IEnumerable<ChangeCase> All => Combinations.Concat(
        from one in Combinations
        where one is { N: 2, Target: ChangeRole.Leaving, Fault: not ChangeFault.Loss }
        where one.Timing != FaultTiming.BeforeCommit
        select one with { HasSingleCopies = true }).Concat(
        from one in Combinations
        where one.Fault == ChangeFault.Crash
        select one with { IsHeld = true });

    /// <summary>True if the fault lasts until the change has finished without its targets, or clearly cannot.</summary>
    public bool IsHeld { get; init; }

    /// <summary>True for W = 1 with N = 2. A leaving member then has writes that no other replica can supply.</summary>
    public bool HasSingleCopies { get; init; }

    private static IEnumerable<ChangeCase> Combinations =>
        from procedure in Enum.GetValues<ChangeProcedure>()
        from n in Enumerable.Range(1, 3)
        where (procedure, n) is not ((ChangeProcedure.LeaveN, < 3) or (ChangeProcedure.LowerN, 1))
        from target in Enum.GetValues<ChangeRole>()
        from isGroup in (bool[])[false, true]
        from timing in Enum.GetValues<FaultTiming>()
        from fault in Enum.GetValues<ChangeFault>()
        from via in fault == ChangeFault.Loss ? Enum.GetValues<ChangeRole>().Cast<ChangeRole?>() : [null]
        let one = new ChangeCase(procedure, n, fault, target, isGroup, timing, via)
        where one.IsPossible
        select one;

    public Quorum Quorum => GetQuorum(N);

    public Quorum NextQuorum => GetQuorum(Procedure switch
    {
        ChangeProcedure.RaiseN => N + 1,
        ChangeProcedure.LowerN => N - 1,
        _ => N,
    });

    /// <summary>True if the procedure itself removes a member as lost.</summary>
    public bool IsRemoval => Procedure is ChangeProcedure.Forget or ChangeProcedure.Replace;

    public ImmutableArray<NodeId> Joining => Name("J", Counts.Joining);

    public ImmutableArray<NodeId> Leaving => Name("L", Counts.Leaving);

    public ImmutableArray<NodeId> Staying => Name("S", Counts.Staying);

    /// <summary>The nodes that the fault applies to. At least one running node is not among them.</summary>
    public ImmutableArray<NodeId> Targets =>
        !IsGroup ? [.. GetNodes(Target).TakeLast(1)]
        : Target == ChangeRole.Staying && Joining.IsEmpty && (Leaving.IsEmpty || IsRemoval) ? Staying[1..]
        : GetNodes(Target);

    private (int Joining, int Leaving, int Staying) Counts => Procedure switch
    {
        ChangeProcedure.JoinOne => (1, 0, N + 1),
        ChangeProcedure.JoinThree => (3, 0, N + 2),
        ChangeProcedure.LeaveOne => (0, 1, Math.Max(N, 2)),
        ChangeProcedure.LeaveTwo => (0, 2, Math.Max(N, 2)),
        ChangeProcedure.LeaveN => (0, N, N),
        ChangeProcedure.Swap or ChangeProcedure.Replace => (1, 1, Math.Max(N, 2)),
        ChangeProcedure.Move => (Math.Max(N, 2), Math.Max(N, 2), 0),
        ChangeProcedure.Forget => (0, 1, 3),
        _ => (0, 0, Math.Max(N + 1, 3)),
    };

    // A member must be silent before it is forgotten.
    private bool IsPossible =>
        Targets.Length >= (IsGroup ? 2 : 1)
        && (ForgetVia is not { } via || (!IsGroup && !IsRemoval && GetNodes(via).Except(Targets).Any()))
        && !(IsRemoval && Target == ChangeRole.Leaving
            && (Timing != FaultTiming.BeforeCommit || Fault == ChangeFault.InboundCut))
        && (Timing != FaultTiming.MidTransfer || MovesKeys);

    // With N = 1, no other replica has a lost member's keys. If W = N, a smaller N needs no new copies.
    private bool MovesKeys => !(IsRemoval && N == 1) && !(Procedure == ChangeProcedure.LowerN && Quorum.W == N);

    public ImmutableArray<NodeId> GetNodes(ChangeRole role) => role switch
    {
        ChangeRole.Joining => Joining,
        ChangeRole.Leaving => Leaving,
        _ => Staying,
    };

    /// <summary>Returns a name such as "Move-N3-Partition-LeavingGroup-MidTransfer".</summary>
    /// <remarks>The test runner truncates a name that is longer than 50 characters.</remarks>
    public override string ToString() =>
        $"{Procedure}-N{N}-{Fault}-{Target}{(IsGroup ? "Group" : "")}-{Timing}"
        + (ForgetVia is null ? "" : $"-Via{ForgetVia}") + (HasSingleCopies ? "-W1" : "") + (IsHeld ? "-Held" : "");

    // Each quorum has R + W > N.
    private Quorum GetQuorum(int n) => n == 1 || HasSingleCopies ? new(n, n, 1) : new(n, n - 1, 2);

    private static ImmutableArray<NodeId> Name(string prefix, int count) =>
        [.. Enumerable.Range(1, count).Select(number => new NodeId($"{prefix}{number}"))];
}
