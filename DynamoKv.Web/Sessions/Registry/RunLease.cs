namespace DynamoKv.Web.Sessions.Registry;

/// <summary>A lease that calls its release callback the first time it is disposed.</summary>
internal sealed class RunLease(Action release) : IDisposable
{
    private Action? _release = release;

    public void Dispose() => Interlocked.Exchange(ref _release, null)?.Invoke();
}
