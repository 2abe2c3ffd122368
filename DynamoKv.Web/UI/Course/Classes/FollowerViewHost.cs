using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Classes;

/// <summary>A read-only view host for class followers. Actions only invoke the callback.</summary>
public sealed class FollowerViewHost(Action onActionAttempted) : IViewHost
{
    /// <inheritdoc/>
    public void Select(Selection selection) => onActionAttempted();

    /// <inheritdoc/>
    public void Seek(long eventNumber) => onActionAttempted();

    /// <inheritdoc/>
    public void ApplyAction(ScenarioAction action) => onActionAttempted();

    /// <inheritdoc/>
    public Task ApplyFaultActionAsync(ScenarioAction action)
    {
        onActionAttempted();
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task<ClientResponse?> SendRequestAsync(NodeId? via, ClientRequest request)
    {
        onActionAttempted();
        return Task.FromResult<ClientResponse?>(null);
    }

    /// <inheritdoc/>
    public Task<bool> SendCommandAsync(NodeId node, NodeCommand command)
    {
        onActionAttempted();
        return Task.FromResult(false);
    }

    /// <inheritdoc/>
    public void ToggleSpacing() => onActionAttempted();

    /// <inheritdoc/>
    public string GetEventUrl(long eventNumber) => string.Empty;
}
