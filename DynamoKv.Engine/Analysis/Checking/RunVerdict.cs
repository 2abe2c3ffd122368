namespace DynamoKv.Engine.Checking;

/// <summary>The result of checking a run's invariants.</summary>
internal sealed class RunVerdict
{
    /// <summary>The maximum number of violations kept per run. The earliest are the most informative.</summary>
    public const int MaxViolations = 20;

    private readonly List<Violation> _violations = [];

    /// <summary>The violations, in the order in which they were found.</summary>
    public IReadOnlyList<Violation> Violations => _violations;

    public bool Holds => _violations.Count == 0;

    public int AcknowledgedWrites { get; internal set; }

    /// <summary>
    /// The number of times that a version was kept as a sibling of its own descendant. This is a bug with dotted
    /// version vectors, and an expected cost of truncating plain vector clocks (Dynamo paper, section 4.4).
    /// </summary>
    public int FalseSiblings { get; internal set; }

    /// <summary>The exemptions without which the run would have failed.</summary>
    internal HashSet<Exemption> Exemptions { get; } = [];

    internal void Add(Violation violation)
    {
        if (_violations.Count < MaxViolations)
        {
            _violations.Add(violation);
        }
    }
}
