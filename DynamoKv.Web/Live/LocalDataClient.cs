using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live;

/// <summary>Sends a session's reads and writes to the node in this process.</summary>
internal sealed class LocalDataClient(
    LiveSession session, LocalMemberClient member, CapacitySource source = CapacitySource.Queue) : IDataClient
{
    public INodeHost Host => member.Host;

    public HashRing Ring => member.Ring;

    public IOperationObserver? OperationObserver => member.OperationObserver;

    public WorkLimiter Limiter => member.Limiter;

    public CapacitySource Capacity => source;

    public LocalDataClient With(CapacitySource capacity) => new(session, member, capacity);

    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        request is ClientRequest.Delete delete
            ? CorruptKeyDelete.SubmitAsync(session, delete, SubmitToMemberAsync, cancellation)
            : SubmitToMemberAsync(request, cancellation);

    private Task<ClientResponse> SubmitToMemberAsync(ClientRequest request, CancellationToken cancellation) =>
        member.SubmitAsync(request, source, cancellation);
}
