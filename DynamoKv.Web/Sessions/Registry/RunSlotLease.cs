namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// Reserves capacity for one run while the run is being created. Disposing an unused lease frees the slot.
/// </summary>
/// <param name="onDispose">Called on dispose with the run that filled the slot, or null if none did.</param>
public sealed class RunSlotLease(Action<IClusterSession?> onDispose) : IDisposable
{
    private IClusterSession? _run;

    public IClusterSession Assign(IClusterSession run) => _run = run;

    /// <inheritdoc/>
    public void Dispose() => onDispose(_run);
}
