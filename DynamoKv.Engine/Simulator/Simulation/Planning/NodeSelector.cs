namespace DynamoKv.Engine.Simulation.Planning;

/// <summary>Selects nodes by name, or by their role when a fault starts. All subtypes are defined here.</summary>
public closed record NodeSelector
{
    /// <summary>The selector in the scenario language, such as C, primary(cart) or all_except(A, B).</summary>
    internal abstract string Expression { get; }

    /// <summary>True if the selector always yields the same nodes, in which case the result is not logged.</summary>
    internal virtual bool IsLiteral => false;

    /// <summary>Formats the selector for a scenario, adding quotes unless it is a plain name.</summary>
    public virtual string ToScenarioText() => ScenarioValueFormatter.FormatString(Expression);

    public sealed override string ToString() => Expression;

    public sealed record One(NodeId Node) : NodeSelector
    {
        internal override string Expression => Node.Value;

        internal override bool IsLiteral => true;
    }

    public sealed record Rack(string Name) : NodeSelector
    {
        internal override string Expression => Name;
    }

    /// <summary>Selects the first node of a key's preference list.</summary>
    public sealed record Primary(Key Key) : NodeSelector
    {
        internal override string Expression => $"primary({Key})";
    }

    /// <summary>Selects one of a key's N primary replicas by its one-based index in the preference list.</summary>
    public sealed record Replica(Key Key, int Index) : NodeSelector
    {
        internal override string Expression => $"replica({Key}, {ScenarioValueFormatter.FormatNumber(Index)})";
    }

    /// <summary>Selects a key's fallback node. Index 1 is the first node after the N primary replicas.</summary>
    public sealed record Fallback(Key Key, int Index) : NodeSelector
    {
        internal override string Expression => $"fallback({Key}, {ScenarioValueFormatter.FormatNumber(Index)})";
    }

    /// <summary>Selects the current or most recent coordinator of a script step.</summary>
    public sealed record Coordinator(string Step) : NodeSelector
    {
        internal override string Expression => $"coordinator({Step})";
    }

    /// <summary>Selects up to the given number of random nodes that are up and not paused.</summary>
    public sealed record Random(int Count) : NodeSelector
    {
        internal override string Expression => $"random({ScenarioValueFormatter.FormatNumber(Count)})";
    }

    public sealed record All : NodeSelector
    {
        internal override string Expression => "all";
    }

    public sealed record AllExcept(ImmutableArray<NodeSelector> Others) : NodeSelector
    {
        internal override string Expression => $"all_except({string.Join(", ", Others)})";
    }

    /// <summary>Selects the node on which the fault's triggering event occurred.</summary>
    public sealed record OfEvent : NodeSelector
    {
        internal override string Expression => "event.node";
    }

    /// <summary>Selects clients, not nodes, as one side of a blocked link. Empty selects all clients.</summary>
    public sealed record Clients(ImmutableArray<string> Names) : NodeSelector
    {
        internal override string Expression => Names.IsEmpty ? "clients" : $"clients({string.Join(", ", Names)})";

        internal override bool IsLiteral => true;
    }

    /// <summary>Combines the nodes of several selectors in order, without duplicates.</summary>
    public sealed record Several(ImmutableArray<NodeSelector> Parts) : NodeSelector
    {
        internal override string Expression => string.Join(", ", Parts);

        internal override bool IsLiteral => Parts.All(part => part.IsLiteral);

        /// <inheritdoc/>
        public override string ToScenarioText() => $"[{string.Join(", ", Parts.Select(part => part.ToScenarioText()))}]";
    }

    public static NodeSelector Named(params ImmutableArray<NodeId> nodes) =>
        nodes.Length == 1 ? new One(nodes[0]) : new Several([.. nodes.Select(node => new One(node))]);
}
