// Tests requests that are submitted in batches and receive their responses through callbacks.
using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class DirectRequestTests : IAsyncLifetime
{
    private readonly MemoryStoreFactory _stores = new();
    private readonly StoreFaultInjector _faults = new();
    private NodeHost _host = null!;

    public async ValueTask InitializeAsync()
    {
        _host = CreateHost(new FaultInjectingStoreFactory(_stores, _faults), options: WithFounders(Node1) with { MaxOpenRequests = 5, MaxWaitingRequests = 3 });
        await WithTimeout(_host.StartAsync(new InProcessNetwork().Connect(_host)));
    }

    public async ValueTask DisposeAsync()
    {
        _faults.UnblockCommits();
        await WithTimeout(_host.StopAsync());
        _host.Dispose();
        _faults.Dispose();
        _stores.Dispose();
    }

    [Fact]
    public async Task Each_request_in_a_batch_completes_only_after_the_commit()
    {
        _faults.BlockCommits();
        PutRequest[] puts = [new("a"), new("b"), new("c")];
        _host.Submit(puts);
        await _faults.WaitForBlockedCommitAsync();
        Assert.All(puts, put => Assert.False(put.Outcome.IsCompleted));

        _faults.UnblockCommits();
        Assert.All(await WithTimeout(Task.WhenAll(puts.Select(put => put.Outcome))), response => Assert.IsType<ClientResponse.Written>(response));
        Assert.Equal(["b"], await _host.GetValuesAsync("b"));
        Assert.Equal(0, _host.Figures.OpenRequests);
    }

    [Fact]
    public async Task Rejects_only_the_requests_that_exceed_the_queue_limit()
    {
        _faults.BlockCommits();
        var first = _host.PutAsync("first", "1");
        await _faults.WaitForBlockedCommitAsync();
        PutRequest[] puts = [new("a"), new("b"), new("c"), new("d"), new("e")];
        _host.Submit(puts);

        await Assert.ThrowsAsync<NodeBusyException>(() => WithTimeout(puts[3].Outcome));
        await Assert.ThrowsAsync<NodeBusyException>(() => WithTimeout(puts[4].Outcome));
        Assert.Equal(2, _host.Figures.RefusedRequests);
        Assert.Equal(4, _host.Figures.OpenRequests);

        _faults.UnblockCommits();
        await WithTimeout(first);
        Assert.All(await WithTimeout(Task.WhenAll(puts[..3].Select(put => put.Outcome))), response => Assert.IsType<ClientResponse.Written>(response));
    }

    [Fact]
    public async Task Failed_commit_fails_every_request_in_the_batch()
    {
        _faults.FailFromNextRowCommit(() => new StoreFailedException("The disk is gone."));
        PutRequest[] puts = [new("a"), new("b")];
        _host.Submit(puts);

        await Assert.ThrowsAsync<NodeStoppedException>(() => WithTimeout(puts[0].Outcome));
        await Assert.ThrowsAsync<NodeStoppedException>(() => WithTimeout(puts[1].Outcome));
        _faults.FailCommits(() => null);
    }

    private sealed class PutRequest(string key) : DirectRequest
    {
        private readonly TaskCompletionSource<ClientResponse> _outcome = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<ClientResponse> Outcome => _outcome.Task;

        public override OperationKind Kind => OperationKind.Put;

        public override ClientRequest Named(OperationId operation) =>
            new ClientRequest.Put(operation, Key.Of(key), RequestOptions.None, WriteContent.Text(key), null, OnlyIfAbsent: false);

        public override void Answer(ClientResponse response) => _outcome.SetResult(response);

        public override void Fail(Exception why) => _outcome.SetException(why);
    }
}
