// Tests the pending request table with more requests than its ring buffer has slots.
using DynamoKv.Engine.Hosting.Requests;
using DynamoKv.Web.Api.Batch;

namespace DynamoKv.Tests.Api.Batch;

public sealed class PendingRequestTableTests
{
    private const int RequestCount = 10_000;

    private readonly PendingRequestTable _pending = new(RequestCount, maxCommands: 1);
    private readonly PendingBatchOperation[] _requests = new PendingBatchOperation[RequestCount];

    public PendingRequestTableTests()
    {
        _pending.AcquireSlots(RequestCount);
        for (var number = 0; number < RequestCount; number++)
        {
            _pending.Add(number, _requests[number] = new PendingBatchOperation(1, new BatchLine(OperationKind.Get, Key.Of("k"), null, null)));
        }
    }

    [Fact]
    public void Each_pending_request_can_be_removed_exactly_once_in_any_order()
    {
        foreach (var number in Enumerable.Range(0, RequestCount).Select(index => index * 7_919 % RequestCount))
        {
            Assert.Same(_requests[number], TakeRequest(number));
            Assert.Null(TakeRequest(number));
        }

        Assert.Equal(0, _pending.OpenRequests);
    }

    [Fact]
    public async Task FailAll_fails_both_old_and_recent_requests()
    {
        _pending.FailAll(() => new IOException());

        Assert.Equal(0, _pending.OpenRequests);
        Assert.Null(TakeRequest(0) ?? TakeRequest(RequestCount - 1));
        await Task.WhenAll(_requests.Select(request => request.WaitAsync(CancellationToken.None)));
        Assert.All(_requests, request => Assert.IsType<IOException>(request.TakeResult().Outcome));
    }

    private IPendingRequest? TakeRequest(long number) => _pending.RemoveRequest(new OperationId(new NodeId("A"), number));
}
