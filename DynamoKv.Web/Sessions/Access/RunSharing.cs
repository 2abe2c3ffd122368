using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// Lets a teacher show a run to everyone, and hide it again. A student's run cannot be shared. There is one instance
/// per browser tab.
/// </summary>
internal sealed class RunSharing(IRunRegistry registry, RunOwner owner)
{
    /// <summary>Returns whether an open or stored run is shared, or null if this browser cannot change that.</summary>
    public bool? IsShared(string name, long? archiveId) => FindChangeable(name, archiveId)?.Privacy.IsShared;

    /// <summary>Does nothing if this browser cannot change the run.</summary>
    /// <exception cref="StoreFailedException">The archive cannot be read or written.</exception>
    /// <exception cref="StoreFullException">The disk is full.</exception>
    public void SetShared(string name, long? archiveId, bool isShared)
    {
        if (FindChangeable(name, archiveId) is not var (open, current))
        {
            return;
        }

        var privacy = RunPrivacy.OwnedBy(current.Owner ?? owner.KeyHash, isShared);
        if (open is not null)
        {
            RunOwner.SetPrivacy(open, privacy);
        }

        if ((open is null ? archiveId : open.ArchiveStatus.ArchiveId) is { } id)
        {
            registry.StoredRuns?.SetPrivacy(id, privacy);
        }
    }

    // A stored run may have been reopened since it was listed. A presented run is visible whatever its privacy.
    private (IClusterSession? Open, RunPrivacy Privacy)? FindChangeable(string name, long? archiveId)
    {
        if (owner.IsTeacher?.Invoke() != true)
        {
            return null;
        }

        var open = registry.Find(name)
            ?? registry.All.FirstOrDefault(run => archiveId is not null && run.ArchiveStatus.ArchiveId == archiveId);
        var privacy = open?.Privacy
            ?? (archiveId is { } id && registry.StoredRuns?.Find(id) is { } stored ? RunPrivacy.Of(stored) : null);
        return open is not ReservedRun && privacy is not null
            && (privacy.IsShared || privacy == RunPrivacy.Unclaimed || owner.Owns(privacy))
                ? (open, privacy)
                : null;
    }
}
