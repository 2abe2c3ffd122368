// How many lines of all batches together reach a node, and when they make room again.
using DynamoKv.Web.Api;

namespace DynamoKv.Tests.Api;

public sealed class BatchAdmissionTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly ClientResponse Answer = new ClientResponse.Overloaded(default, new NodeId("A"), Participation.None, 1);

    private readonly BatchAdmission _admission = new(lines: 4);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _admission.Dispose();

    [Fact]
    public async Task Lines_wait_until_those_of_other_batches_are_over_well_or_badly()
    {
        var first = await BeginAsync(Part("abc"), Token);
        var (second, third) = (BeginAsync(Part("de"), Token), BeginAsync(Part("f"), Token));
        first.Steps[2].Answer(Answer);
        first.Steps[0].Fail(new TimeoutException());
        Assert.Equal(3, _admission.Waiting); // the third would fit, and does not overtake

        first.Steps[1].Answer(Answer);

        await Task.WhenAll(second, third).WaitAsync(Patience, Token);
    }

    [Fact]
    public async Task Bad_lines_and_those_that_wait_for_their_key_hold_nobody_up()
    {
        var first = Part("aaa");
        first.Add(new BatchStep(1, new BatchAnswer(null, null, 400)));
        await BeginAsync(first, Token);
        var second = BeginAsync(Part("bcde"), Token);
        Assert.False(second.IsCompleted);

        first.Steps[0].Answer(Answer);

        await second.WaitAsync(Patience, Token);
    }

    [Fact]
    public async Task A_long_line_counts_as_several_and_always_has_room_alone()
    {
        await BeginAsync(Part("a", bytes: 1 << 20), Token).WaitAsync(Patience, Token);

        Assert.False(BeginAsync(Part("b"), Token).IsCompleted);
    }

    [Fact]
    public async Task A_client_that_is_gone_loses_its_place()
    {
        using var gone = new CancellationTokenSource();
        var first = await BeginAsync(Part("a"), Token);
        var (second, third) = (BeginAsync(Part("bcde"), gone.Token), BeginAsync(Part("fghi"), Token));

        await gone.CancelAsync();
        first.Steps[0].Answer(Answer);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => second);
        await third.WaitAsync(Patience, Token);
    }

    /// <summary>A put for each letter.</summary>
    internal static BatchPart Part(string keys, int bytes = 1)
    {
        var part = new BatchPart(new ExpectedValue());
        foreach (var key in keys)
        {
            part.Add(new BatchStep(bytes, new BatchLine(OperationKind.Put, Key.Of($"{key}"), WriteContent.None, null)));
        }

        return part;
    }

    private async Task<BatchPart> BeginAsync(BatchPart part, CancellationToken cancellation)
    {
        new BatchOperations(new SilentCluster(), most: 100).Begin(part, await _admission.WaitAsync(part, cancellation));
        return part;
    }

    private sealed class SilentCluster : IDataClient
    {
        public HashRing Ring => throw new NotSupportedException();

        public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) => new TaskCompletionSource<ClientResponse>().Task;
    }
}
