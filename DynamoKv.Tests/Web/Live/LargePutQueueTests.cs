// Tests the limit on concurrent large puts to a node.
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Tests.Live;

public sealed class LargePutQueueTests : IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(20);
    private static readonly ClientRequest.Put OneMebibytePut = CreatePut(1 << 20);

    private readonly LargePutQueue _queue = new();
    private readonly TaskCompletionSource<ClientResponse> _nodeResponse = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _submittedCount;

    private static CancellationToken TestCancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _queue.Dispose();

    [Fact]
    [Limit("Puts of 16 KiB or more")]
    public async Task Rejects_large_puts_once_256_MiB_are_queued()
    {
        var puts = Enumerable.Range(0, 4 + 256).Select(_ => SubmitAsync(TestCancellation)).ToArray();

        var exception = await Assert.ThrowsAsync<NodeBusyException>(() => SubmitAsync(TestCancellation));
        Assert.Equal(4, _submittedCount);
        Assert.Matches("not written.* 256 MiB.*Send fewer", exception.Message);

        _nodeResponse.SetException(new NodeStoppedException("stopped")); // A failed put also releases its capacity.
        await Assert.ThrowsAsync<NodeStoppedException>(() => Task.WhenAll(puts).WaitAsync(WaitTimeout, TestCancellation));
        Assert.Equal(puts.Length, _submittedCount);
    }

    [Fact]
    public async Task A_put_canceled_while_queued_is_not_submitted()
    {
        using var disconnect = new CancellationTokenSource();
        var puts = Enumerable.Range(0, 4).Select(_ => SubmitAsync(TestCancellation)).ToArray();
        var waiting = SubmitAsync(disconnect.Token);

        await disconnect.CancelAsync();
        _nodeResponse.SetException(new NodeStoppedException("stopped"));

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting.WaitAsync(WaitTimeout, TestCancellation));
        await Assert.ThrowsAsync<NodeStoppedException>(() => Task.WhenAll(puts).WaitAsync(WaitTimeout, TestCancellation));
        Assert.Equal(4, _submittedCount);
    }

    [Theory]
    [InlineData((16 << 10) - 1, false)]
    [InlineData(16 << 10, true)]
    public void Put_counts_as_large_at_16_KiB_or_more(int bytes, bool isLarge) =>
        Assert.Equal(isLarge, LargePutQueue.IsLarge(CreatePut(bytes)));

    private static ClientRequest.Put CreatePut(int bytes) =>
        new(default, Key.Of("file"), RequestOptions.None, WriteContent.Text(new string('v', bytes)), null, OnlyIfAbsent: false);

    private Task<ClientResponse> SubmitAsync(CancellationToken cancellation) => _queue.SubmitAsync(
        OneMebibytePut,
        (_, _) =>
        {
            Interlocked.Increment(ref _submittedCount);
            return _nodeResponse.Task;
        },
        cancellation);
}
