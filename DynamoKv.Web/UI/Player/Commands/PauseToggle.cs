namespace DynamoKv.Web.UI.Player.Commands;

/// <summary>Pauses or resumes one kind of background work on every node, and ignores a click while it sends.</summary>
internal sealed class PauseToggle(NodeCommand pause, NodeCommand resume)
{
    private bool _isToggling;

    /// <summary>Resumes the paused nodes. If there are none, pauses all nodes.</summary>
    public async Task ToggleAsync(
        IEnumerable<NodeId> all, IReadOnlyList<NodeId> paused, Func<NodeId, NodeCommand, Task> send)
    {
        if (_isToggling)
        {
            return;
        }

        _isToggling = true;
        var (nodes, command) = paused.Count > 0 ? (paused, resume) : (all.ToArray(), pause);
        foreach (var node in nodes)
        {
            await send(node, command);
        }

        _isToggling = false;
    }
}
