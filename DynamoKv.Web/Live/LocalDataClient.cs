using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live;

/// <summary>Sends a session's reads and writes to the node in this process.</summary>
/// <param name="maxWait">The longest wait for capacity, or null for each request's own timeout.</param>
internal sealed class LocalDataClient(
    LiveSession session, LocalMemberClient member, CapacitySource source = CapacitySource.Queue,
    TimeSpan? maxWait = null) : IDataClient
{
    public INodeHost Host => member.Host;

    public HashRing Ring => member.Ring;

    public IOperationObserver? OperationObserver => member.OperationObserver;

    public WorkLimiter Limiter => member.Limiter;

    public CapacitySource Capacity => source;

    public LocalDataClient With(CapacitySource capacity, TimeSpan? wait = null) => new(session, member, capacity, wait);

    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        request is ClientRequest.Delete delete
            ? CorruptKeyDelete.SubmitAsync(session, delete, SubmitToMemberAsync, cancellation)
            : SubmitToMemberAsync(request, cancellation);

    private Task<ClientResponse> SubmitToMemberAsync(ClientRequest request, CancellationToken cancellation) =>
        member.SubmitAsync(request, source, maxWait, cancellation);
}
