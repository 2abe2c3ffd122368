using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Experiments.Hunting;

/// <summary>Limits the number of hunts that the pages of one server run at the same time. Thread-safe.</summary>
internal sealed class HuntGate(int slots) : IDisposable
{
    private readonly SemaphoreSlim _slots = new(slots);

    /// <summary>A hunt keeps one core busy, so this leaves half of the cores to other work.</summary>
    public static int DefaultSlots => Math.Max(1, Environment.ProcessorCount / 2);

    public bool IsFull => _slots.CurrentCount == 0;

    /// <summary>Waits for a slot, which the caller holds until it disposes the result.</summary>
    public async Task<IDisposable> EnterAsync(CancellationToken cancellation)
    {
        await _slots.WaitAsync(cancellation);
        return new RunLease(() => _slots.Release());
    }

    public void Dispose() => _slots.Dispose();
}
