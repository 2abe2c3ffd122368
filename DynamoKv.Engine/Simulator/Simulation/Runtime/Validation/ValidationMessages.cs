namespace DynamoKv.Engine.Simulation.Runtime.Validation;

/// <summary>Error messages that several validators share.</summary>
internal static class ValidationMessages
{
    public const string LoadNeedsBackground =
        "A 'load' action changes the 'background' workload. Add that section, or remove the action.";

    /// <summary>Returns an error if the value is not between 0 and 1, or null otherwise.</summary>
    public static string? ValidateFraction(double value, string name) =>
        value is >= 0 and <= 1 ? null : $"The {name} must be between 0 and 1, but it is {ScenarioValueFormatter.FormatNumber(value)}.";

    public static string FormatUnknownNode(NodeId node, string known) =>
        $"Unknown node '{node.Value}'. The nodes in this cluster are {known}.";
}
