// The requests and faults that a page adds to a node's menu.
namespace DynamoKv.Web.UI.Views.Ring.Actions;

/// <summary>Sends a get or a put for the displayed key through a node, and shows the response.</summary>
internal delegate Task SendThroughNode(NodeId node, bool isPut);

/// <summary>
/// Turns a node's short menu into the full one. The permissions are functions, because a page supplies one fixed
/// cascading value while its run and its write lock change.
/// </summary>
internal sealed record NodeMenuTools(
    SendThroughNode SendAsync, Func<bool> CanGet, Func<bool> CanPut, Func<bool> CanApplyActions);
