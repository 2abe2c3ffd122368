namespace DynamoKv.Web.UI.Player.Commands;

/// <summary>A command that a panel sends to a node.</summary>
/// <param name="NodeToStart">A node to start if the command succeeds, or null.</param>
public sealed record PanelCommandRequest(NodeId Target, NodeCommand Command, NodeId? NodeToStart = null);
