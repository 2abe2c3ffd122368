namespace DynamoKv.Web.Sessions.Archive;

/// <summary>Holds a run's archive status, so that forks can read it even after the parent run is closed.</summary>
internal sealed class ArchiveStatusHolder
{
    private volatile ArchiveStatus _status = new(null, null);

    public ArchiveStatus Status
    {
        get => _status;
        set => _status = value;
    }
}
