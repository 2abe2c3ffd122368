using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Player.Requests;

/// <summary>Sends client requests from a page and remembers the latest one, so that views can highlight it.</summary>
internal sealed class RequestSender(
    DisplayedRun displayed, RunPermissions permissions, RunForker forks, PageTaskRunner tasks)
{
    private (string? Run, OperationId Operation) _latest;
    private ImmutableHashSet<OperationId> _sent = [];

    /// <summary>Returns the requests that this page has sent to a run.</summary>
    public ImmutableHashSet<OperationId> GetOperations(IClusterRun run) => _latest.Run == run.Name ? _sent : [];

    public OperationId? GetLatestOperation(IClusterRun run) => _latest.Run == run.Name ? _latest.Operation : null;

    public Task<ClientResponse?> SubmitAsync(NodeId? entryNode, ClientRequest request) => SubmitAsync(entryNode, request, null);

    /// <param name="onStarted">Receives the operation ID before the request has any effect.</param>
    public async Task<ClientResponse?> SubmitAsync(NodeId? entryNode, ClientRequest request, Action<OperationId>? onStarted)
    {
        permissions.RequireAny(ActKinds.Of(request.Kind));
        displayed.Contexts.RecordRequest(request.Key);
        return await SubmitUnrestrictedAsync(entryNode, request, onStarted);
    }

    /// <summary>Sends a scripted request, bypassing <see cref="RunPermissions.GetRestrictionReason"/>.</summary>
    public async Task<ClientResponse> SubmitUnrestrictedAsync(
        NodeId? entryNode, ClientRequest request, Action<OperationId>? onStarted = null)
    {
        var session = await forks.PrepareActionAsync();
        var pending = session.SubmitAsync(entryNode, request, OnStarted, tasks.PageClosedToken);
        if (forks.Pacer is { } pacer && !pending.IsFaulted)
        {
            await pacer.PlayRequestAsync(_latest.Operation);
        }

        var response = await pending;
        Remember(session, response.Operation); // A real cluster reports the ID only in the response.
        return response;

        void OnStarted(OperationId operation)
        {
            Remember(session, operation);
            onStarted?.Invoke(operation);
        }
    }

    private void Remember(IClusterRun run, OperationId operation) =>
        (_sent, _latest) = (GetOperations(run).Add(operation), (run.Name, operation));
}
