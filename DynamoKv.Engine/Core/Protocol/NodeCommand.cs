// The base types of administrative commands and their responses.
namespace DynamoKv.Engine.Protocol;

/// <summary>An administrative command for one node, which responds with a <see cref="CommandAnswer"/>.</summary>
/// <param name="Number">
/// The command's ID, unique per node. The host that accepts the command overwrites this value.
/// </param>
public closed partial record NodeCommand(long Number);

/// <summary>A node's response to the administrative command with the same number.</summary>
public closed partial record CommandAnswer(long Number)
{
    /// <summary>The command has completed or started.</summary>
    public sealed record Done(long Number, string Message) : CommandAnswer(Number);

    /// <summary>The command was rejected and had no effect. The reason tells the user how to fix the problem.</summary>
    public sealed record Refused(long Number, string Reason) : CommandAnswer(Number);
}
