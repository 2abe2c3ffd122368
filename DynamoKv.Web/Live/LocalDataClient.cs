using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live;

/// <summary>Sends a session's reads and writes to the node in this process.</summary>
internal sealed class LocalDataClient(LiveSession session, LocalMemberClient member) : IDataClient
{
    public INodeHost Host => member.Host;

    public HashRing Ring => member.Ring;

    public IOperationObserver? OperationObserver => member.OperationObserver;

    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        request is ClientRequest.Delete delete
            ? CorruptKeyDelete.SubmitAsync(session, delete, member.SubmitAsync, cancellation)
            : member.SubmitAsync(request, cancellation);
}
