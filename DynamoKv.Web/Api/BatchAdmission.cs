using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Api;

/// <summary>
/// Lets only so many lines of all batches and imports reach a real node at a time. The others wait here, in
/// the order in which they came, where no timeout runs and no other client stands behind them (docs/adr/0036).
/// </summary>
/// <param name="room">How many, by <see cref="WeightOf"/>.</param>
internal sealed class BatchAdmission(int room)
{
    private const int BytesOfALine = 4 << 10;
    private const int Nobody = -1;

    private readonly Lock _gate = new();
    private readonly Queue<(int Weight, TaskCompletionSource Turn)> _waiting = new();
    private int _taken;
    private int _firstFitsAt = Nobody; // with so much taken: the node's loop needs no lock before that

    /// <summary>How many wait: a part of each batch, and lines of imports.</summary>
    public int Waiting
    {
        get
        {
            lock (_gate)
            {
                return _waiting.Count;
            }
        }
    }

    /// <summary>That of a request's node. Null: it goes to another member or a simulated run, either of which may stand still.</summary>
    public static BatchAdmission? Of(ApiCall call) =>
        call.Client is LocalMemberClient ? call.Http.RequestServices.GetRequiredService<BatchAdmission>() : null;

    /// <summary>The room that a line takes: a long one counts as several.</summary>
    public static int WeightOf(int bytes) => 1 + (bytes / BytesOfALine);

    /// <summary>Does the work of one line when it has room.</summary>
    public async Task<T> RunAsync<T>(int bytes, Func<Task<T>> work, CancellationToken cancellation)
    {
        await TakeAsync(WeightOf(bytes), cancellation);
        try
        {
            return await work();
        }
        finally
        {
            GiveBack(WeightOf(bytes));
        }
    }

    /// <summary>Takes room for a part as soon as there is; one alone always has. Its lines give it back one by one.</summary>
    public async ValueTask TakeAsync(int weight, CancellationToken cancellation)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            _waiting.Enqueue((weight, turn));
        }

        Admit();
        using var leaving = cancellation.Register(() => turn.TrySetCanceled(cancellation));
        await turn.Task;
    }

    /// <summary>Takes room without waiting, for a line that follows one which is about to give its own back.</summary>
    public void Take(int weight) => Interlocked.Add(ref _taken, weight);

    /// <summary>Gives room back; on any thread, and nobody goes on there.</summary>
    public void GiveBack(int weight)
    {
        if (Interlocked.Add(ref _taken, -weight) <= Volatile.Read(ref _firstFitsAt))
        {
            Admit();
        }
    }

    private void Admit()
    {
        lock (_gate)
        {
            while (_waiting.TryPeek(out var first))
            {
                // Either what is given back now is seen here, or the mark there.
                Interlocked.Exchange(ref _firstFitsAt, Math.Max(0, room - first.Weight));
                if (Volatile.Read(ref _taken) > _firstFitsAt)
                {
                    return;
                }

                Take(_waiting.Dequeue().Weight);
                if (!first.Turn.TrySetResult())
                {
                    Take(-first.Weight); // its client is gone
                }
            }

            _firstFitsAt = Nobody;
        }
    }
}
