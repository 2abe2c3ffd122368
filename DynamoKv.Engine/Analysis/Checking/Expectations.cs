namespace DynamoKv.Engine.Checking;

/// <summary>The cluster settings that determine which guarantees a run must satisfy.</summary>
internal sealed record Expectations
{
    public required Quorum Quorum { get; init; }

    public required VersionMode Mode { get; init; }

    /// <summary>True if requests use a sloppy quorum by default.</summary>
    public required bool UsesSloppyQuorum { get; init; }

    /// <summary>The maximum number of hints per target, or null if hinted handoff is disabled.</summary>
    public required int? MaxHintsPerTarget { get; init; }

    public required bool UsesSynchronousReadRepair { get; init; }

    /// <summary>True if rows are buffered in memory and can be lost in a crash (Dynamo paper, section 6.1).</summary>
    public required bool MayLoseBufferedRows { get; init; }

    /// <summary>True if a node that lost its disk refuses strict reads until it is rebuilt.</summary>
    public bool RebuildsReplicas { get; init; }

    /// <summary>True if a hint stays until it is delivered or W primary replicas have its versions.</summary>
    public bool KeepsUnsafeHints { get; init; }

    public bool HasWrongClocks { get; init; }

    /// <summary>True if nothing in the run excuses harm, apart from <see cref="Exemption.WeakQuorums"/>.</summary>
    public bool RefusesExemptions { get; init; }

    /// <summary>The members of a run without joins and leaves, whose ring must not change. Otherwise empty.</summary>
    public ImmutableArray<NodeId> FixedMembers { get; init; } = [];

    /// <summary>True if causality alone determines which versions are kept as siblings or dropped.</summary>
    public bool PreservesCausality => Mode == VersionMode.Dotted;

    /// <summary>
    /// True if the cluster starts with fewer than N members or its quorum settings change. The checkers then take the
    /// quorum size from each response.
    /// </summary>
    public bool HasVariableQuorum { get; init; }

    /// <summary>The most copies that a write can rely on. A change of the quorum settings can reduce them.</summary>
    public int MaxGuaranteedCopies => HasVariableQuorum ? Quorum.Default.W : int.MaxValue;

    /// <summary>True if causality is not checked (<see cref="Exemption.SimulatorSettings"/>).</summary>
    public bool LosesConcurrentWrites => Mode == VersionMode.LastWriteWins;

    /// <summary>Returns true if the write and read quorums are both strict and guaranteed to overlap.</summary>
    public bool MustOverlap(QuorumRequirement write, QuorumRequirement read) =>
        write.IsStrict && read.IsStrict && (HasVariableQuorum ? Quorum.Overlaps : write.Count + read.Count > Quorum.N);

    /// <summary>The minimum number of replicas of each key once the cluster is quiescent.</summary>
    public int MinReplicaCount => HasVariableQuorum ? 1 : Quorum.N;

    public QuorumRequirement GetQuorumRequirement(ClientRequest request, Participation participation)
    {
        var required = HasVariableQuorum ? participation.Required
            : request.Kind == OperationKind.Get ? request.Options.Read ?? Quorum.R
            : request.Options.Write ?? Quorum.W;
        return new QuorumRequirement(required, MaxHintsPerTarget is null || !(request.Options.IsSloppy ?? UsesSloppyQuorum));
    }
}
