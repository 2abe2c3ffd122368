namespace DynamoKv.Engine.Hosting.Traces;

/// <summary>The subscribers to a node's trace events. Any thread may subscribe; the event loop publishes.</summary>
internal sealed class TraceListenerRegistry
{
    private ImmutableArray<Action<TracedStep>> _listeners = [];

    public bool HasListeners => !_listeners.IsEmpty;

    public IDisposable Subscribe(Action<TracedStep> listener)
    {
        ImmutableInterlocked.Update(ref _listeners, static (all, item) => all.Add(item), listener);
        return new Subscription(this, listener);
    }

    /// <summary>Notifies all listeners. A listener that throws is removed, so that it cannot fail the node.</summary>
    public void Publish(in TracedStep step)
    {
        foreach (var listener in _listeners)
        {
            try
            {
                listener(step);
            }
            catch (Exception)
            {
                Remove(listener);
            }
        }
    }

    private void Remove(Action<TracedStep> listener) =>
        ImmutableInterlocked.Update(ref _listeners, static (all, item) => all.Remove(item), listener);

    private sealed class Subscription(TraceListenerRegistry listeners, Action<TracedStep> listener) : IDisposable
    {
        private int _isDisposed;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _isDisposed, 1) == 0)
            {
                listeners.Remove(listener);
            }
        }
    }
}
