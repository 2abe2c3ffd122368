namespace DynamoKv.Engine.Simulation;

/// <summary>The progress of one join or leave that a scenario's fault has requested.</summary>
/// <param name="Fault">The fault's ID.</param>
internal sealed record PlannedChange(string Fault, NodeId Node, bool IsJoin, Instant RequestedAt)
{
    /// <summary>True if another change has blocked this one.</summary>
    public bool WasBlocked { get; init; }

    /// <summary>The nodes whose changes were in progress while this one waited.</summary>
    public ImmutableArray<NodeId> WaitedFor { get; init; } = [];

    /// <summary>The time at which a member committed the change, or null if none has.</summary>
    public Instant? BeganAt { get; init; }

    /// <summary>The time at which the first member saw the change complete, or null if none has.</summary>
    public Instant? EndedAt { get; init; }

    /// <summary>The reason that the change was given up, as whole sentences, or null.</summary>
    public string? Failure { get; init; }

    /// <summary>Returns the start and the end of a warning for the end of the run, or null if none is needed.</summary>
    public (string What, string Why)? DescribeProblem()
    {
        var subject = $"Node {Node} did not {(IsJoin ? "join" : "leave")} (fault '{Fault}')";
        return this switch
        {
            { EndedAt: not null } => null,
            { Failure: not null } => (subject, $". {Failure}"),
            { BeganAt: null, WasBlocked: true } =>
                (subject, ", because it was still waiting for another membership change when the run ended."),
            _ => (subject, ", because the change had not finished when the run ended."),
        };
    }
}
