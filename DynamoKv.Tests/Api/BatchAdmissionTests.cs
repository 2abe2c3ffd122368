// How many lines of all batches together reach a node, and when they make room again.
using DynamoKv.Web.Api;

namespace DynamoKv.Tests.Api;

public sealed class BatchAdmissionTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly ClientResponse Answer = new ClientResponse.Overloaded(default, new NodeId("A"), Participation.None, 1);

    private readonly BatchAdmission _admission = new(room: 4);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_line_makes_room_when_it_is_over_well_or_badly()
    {
        var first = await BeginAsync(Part("abc"), Token);
        var (second, third) = (BeginAsync(Part("de"), Token), BeginAsync(Part("f"), Token));
        Assert.Equal(2, _admission.Waiting); // the third would fit, and does not overtake

        first.Steps[2].Answer(Answer);
        Assert.Equal(1, _admission.Waiting);
        first.Steps[0].Fail(new TimeoutException());

        await Task.WhenAll(second, third).WaitAsync(Patience, Token);
    }

    [Fact]
    public async Task Lines_of_one_key_take_the_room_of_one_until_the_last_is_over()
    {
        var run = await BeginAsync(Part("aaa"), Token);
        await BeginAsync(Part("bcd"), Token).WaitAsync(Patience, Token);
        var last = BeginAsync(Part("e"), Token);

        foreach (var step in run.Steps)
        {
            Assert.Equal(1, _admission.Waiting);
            step.Answer(Answer);
        }

        await last.WaitAsync(Patience, Token);
    }

    [Fact]
    public async Task A_long_line_keeps_its_room_while_it_waits_for_a_short_one_of_its_key()
    {
        var pair = Part("a");
        pair.Add(Part("a", bytes: 10_000).Steps[0]);
        await BeginAsync(pair, Token);
        var (two, one) = (BeginAsync(Part("bc"), Token), BeginAsync(Part("d"), Token));
        Assert.Equal((3, 2), (pair.Steps[1].Weight, _admission.Waiting));

        pair.Steps[0].Answer(Answer);
        Assert.Equal(2, _admission.Waiting);
        pair.Steps[1].Answer(Answer);

        await Task.WhenAll(two, one).WaitAsync(Patience, Token);
        await BeginAsync(Part("e"), Token).WaitAsync(Patience, Token);
        Assert.False(BeginAsync(Part("f"), Token).IsCompleted);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_batch_gives_all_its_room_back_whenever_its_client_goes(int stage)
    {
        var (pair, operations) = (Part("a"), new BatchOperations(new SilentCluster(), most: 100, _admission));
        pair.Add(Part("a", bytes: 10_000).Steps[0]);
        EndAt(0);
        await operations.BeginAsync(pair, Token);
        EndAt(1);
        pair.Steps[0].Answer(Answer);
        if (EndAt(2))
        {
            pair.Steps[1].Answer(Answer); // it had begun
        }

        await BeginAsync(Part("bcde"), Token).WaitAsync(Patience, Token);
        Assert.False(BeginAsync(Part("f"), Token).IsCompleted);

        bool EndAt(int now)
        {
            if (now == stage)
            {
                operations.End();
            }

            return now == stage;
        }
    }

    [Fact]
    public async Task Bad_lines_wait_for_nobody()
    {
        await BeginAsync(Part("abcde"), Token);
        var bad = Part("");
        bad.Add(new BatchStep(1, new BatchAnswer(null, null, 400)));

        Assert.True(BeginAsync(bad, Token).IsCompletedSuccessfully);
    }

    [Fact]
    public async Task Many_at_once_all_get_their_turns_and_never_more_room_than_there_is()
    {
        var inside = 0;
        await Task.WhenAll(Enumerable.Range(0, 8).Select(client => Task.Run(async () =>
        {
            for (var round = 0; round < 250; round++)
            {
                var weight = 1 + ((client + round) % 4);
                await _admission.TakeAsync(weight, Token);
                Assert.InRange(Interlocked.Add(ref inside, weight), 1, 4);
                await Task.Yield();
                Interlocked.Add(ref inside, -weight);
                _admission.GiveBack(weight);
            }
        }))).WaitAsync(Patience * 3, Token);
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

    [Fact]
    public async Task A_line_of_an_import_that_fails_gives_its_room_back()
    {
        await Assert.ThrowsAsync<TimeoutException>(() => _admission.RunAsync<int>(bytes: 1 << 20, () => throw new TimeoutException(), Token));

        Assert.True(BeginAsync(Part("abcd"), Token).IsCompletedSuccessfully);
    }

    /// <summary>A put for each letter.</summary>
    private static BatchPart Part(string keys, int bytes = 1)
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
        await new BatchOperations(new SilentCluster(), most: 100, _admission).BeginAsync(part, cancellation);
        return part;
    }

    private sealed class SilentCluster : IDataClient
    {
        public HashRing Ring => throw new NotSupportedException();

        public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) => new TaskCompletionSource<ClientResponse>().Task;
    }
}
