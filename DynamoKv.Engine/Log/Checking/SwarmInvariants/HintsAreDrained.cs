namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>When every fault is healed, every hint comes to be handed over.</summary>
internal sealed class HintsAreDrained(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    public override void AtRest(FinalState state)
    {
        if (Problem(state) is { } problem)
        {
            Violate(problem);
        }
    }

    /// <summary>The first node that still keeps hints, in a sentence; null: none does.</summary>
    public static string? Problem(FinalState state)
    {
        foreach (var node in state.Nodes)
        {
            if (node.Hints is [var hint, ..] && state.HandsHintsOver(node.Node))
            {
                return $"{node.Node} still holds {node.Hints.Count} undelivered {(node.Hints.Count == 1 ? "hint" : "hints, including one")} "
                    + $"for {hint.Target} (key '{hint.Key}').";
            }
        }

        return null;
    }
}
