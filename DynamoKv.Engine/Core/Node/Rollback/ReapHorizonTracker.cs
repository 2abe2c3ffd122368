using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Stores a node's <see cref="ReapHorizon"/>. The horizon advances on disk before the node votes.</summary>
internal sealed class ReapHorizonTracker(NodeScope scope, LocalReplica local)
{
    private const string StorageKey = "reaping/horizon", IncarnationKey = "reaping/horizon-incarnation";

    private (ReapHorizon Horizon, long Incarnation)? _saved; // Most gossip leaves both unchanged.

    /// <summary>Null if the node does not detect rollbacks.</summary>
    public ReapHorizon? Current { get; private set; }

    /// <summary>False if the disk was too full to store <see cref="Current"/>.</summary>
    public bool IsSaved => _saved?.Horizon == Current;

    /// <summary>The number of votes since the node started.</summary>
    public long VoteCount { get; private set; }

    /// <summary>Loads the horizon. An incarnation that did not maintain it may have had any write reaped.</summary>
    public void OnStarted(long previousIncarnation)
    {
        var covered = CoverOwnWrites(IsStored(IncarnationKey, Encode(previousIncarnation)) ? 0 : previousIncarnation);
        TrySave(ReapHorizon.Decode(local.Store.ReadMetadata(StorageKey)).Merge(covered));
    }

    /// <summary>Merges a peer's horizon. A peer that sends none can reap without recording it.</summary>
    public void Merge(ReapHorizon? peer)
    {
        if (Current is not null)
        {
            TrySave(Current.Merge(peer ?? CoverOwnWrites(local.DotGenerator.Incarnation)));
        }
    }

    /// <summary>Records a vote to reap rows. Returns false if the disk is full.</summary>
    public bool TryRecordVote(IEnumerable<SiblingSet> rows, ReapHorizon? proposer)
    {
        VoteCount++;
        return Current is null
            || TrySave(rows.Aggregate(Current.Merge(proposer ?? Current), (horizon, row) => horizon.Cover(row)));
    }

    private ReapHorizon CoverOwnWrites(long incarnation) =>
        new([new Dot(new VersionActor(scope.Self, incarnation), long.MaxValue)]);

    private static byte[] Encode(long number) =>
        Encoding.ASCII.GetBytes(number.ToString(CultureInfo.InvariantCulture));

    private bool IsStored(string name, byte[] content) => content.AsSpan().SequenceEqual(local.Store.ReadMetadata(name));

    private bool TrySave(ReapHorizon horizon)
    {
        Current = horizon;
        var state = (horizon, local.DotGenerator.Incarnation);
        try
        {
            if (_saved != state)
            {
                local.Store.WriteMetadata(StorageKey, horizon.Encode());
                local.Store.WriteMetadata(IncarnationKey, Encode(state.Incarnation));
                _saved = state;
            }

            return true;
        }
        catch (StoreFullException)
        {
            return false;
        }
    }
}
