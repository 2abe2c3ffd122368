using DynamoKv.Engine.Testing;

namespace DynamoKv.Exercises.Checks;

/// <summary>Knows which devices hold the lock in one run, as no node of a real cluster can.</summary>
/// <param name="world">The simulated cluster.</param>
/// <param name="isIdeal">
/// Whether to refuse a second holder. The ideal lock is otherwise the same as <see cref="StoreLock"/>, so a test can
/// tell them apart only by making two devices hold the lock.
/// </param>
internal sealed class LockReferee(SimulatedWorld world, bool isIdeal)
{
    private readonly HashSet<ILock> _holders = [];
    private readonly Dictionary<string, ILock> _handles = [];

    public bool HasSeenTwoHolders { get; private set; }

    public ILock GetHandle(string name) => _handles.TryGetValue(name, out var handle)
        ? handle
        : _handles[name] = new Handle(this, new StoreLock(Device.Create(world, name)));

    private bool Admit(ILock handle)
    {
        if (isIdeal && _holders.Any(holder => holder != handle))
        {
            return false;
        }

        _holders.Add(handle);
        HasSeenTwoHolders |= _holders.Count > 1;
        return true;
    }

    private sealed class Handle(LockReferee referee, StoreLock inner) : ILock
    {
        public async Task<bool> TryAcquireAsync() => await inner.TryAcquireAsync() && referee.Admit(this);

        public Task ReleaseAsync() => referee._holders.Remove(this) ? inner.ReleaseAsync() : Task.CompletedTask;
    }
}
