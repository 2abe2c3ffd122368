namespace DynamoKv.Engine.Simulation.Runtime.Validation;

/// <summary>A validation error and its location in the scenario file.</summary>
/// <param name="Section">A path such as "cluster.gossip.seeds", or <see cref="WholeFile"/>.</param>
/// <param name="Message">The complete message, including its "section: id: " prefix.</param>
internal sealed record ScenarioError(string Section, string Message)
{
    public const string WholeFile = "";

    /// <summary>The ID of the invalid list item, or null if the item is not identified by ID.</summary>
    public string? Id { get; init; }

    /// <summary>The zero-based index of the invalid list item, for items that have no ID.</summary>
    public int? Index { get; init; }

    /// <summary>Creates an error with the message "section: id: reason". An empty ID is omitted.</summary>
    public static ScenarioError ForItem(string section, string id, string reason) =>
        new(section, string.IsNullOrEmpty(id) ? $"{section}: {reason}" : $"{section}: {id}: {reason}") { Id = id };

    /// <summary>Creates an error, or returns null if the message is null.</summary>
    public static ScenarioError? FromMessage(string section, string? message) => message is null ? null : new(section, message);
}
