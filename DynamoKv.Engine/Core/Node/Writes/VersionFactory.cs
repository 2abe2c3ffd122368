// The first phase of a write, in which the coordinator creates the new version and stores it locally.
using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Rollback;
using DynamoKv.Engine.Node.Routing;

namespace DynamoKv.Engine.Node.Writes;

/// <summary>The content and context of a write. A null context supersedes the coordinator's stored versions.</summary>
internal readonly record struct WriteIntent(WriteContent Content, VectorClock? Context, bool IsTombstone);

/// <summary>The result of applying a write on its coordinator.</summary>
/// <param name="Versions">All the coordinator's versions after the write. Replicas always get the full set.</param>
internal readonly record struct CreatedVersion(SiblingSet Versions, Dot Dot, ReplacedRow Replaces)
{
    /// <summary>The new version if it lost to a stored version with a later timestamp; otherwise, null.</summary>
    public Sibling? Discarded { get; init; }

    /// <summary>True if the coordinator is a fallback node that could not store its own hint.</summary>
    public bool IsHintRefused { get; init; }

    /// <summary>Creates the client's response for a write that has reached its quorum.</summary>
    public ClientResponse ToResponse(ClientRequest request, NodeId coordinator, Participation replicas) =>
        request is ClientRequest.Delete
            ? new ClientResponse.Deleted(request.Operation, coordinator, replicas, Versions, Dot)
            : new ClientResponse.Written(request.Operation, coordinator, replicas, Versions, Dot);
}

/// <summary>Creates a write's version, superseding those in its context (Dynamo paper, section 4.4).</summary>
internal sealed class VersionFactory(
    NodeScope scope, LocalReplica local, HintManager hints, ReplicaSelector selector, ResponseRouter responses)
{
    /// <summary>
    /// Creates the new version and stores it locally. On failure, sends the client an error and returns null.
    /// </summary>
    /// <param name="operation">The request's operation, or another operation with the same replicas and quorum.</param>
    public CreatedVersion? CreateAndStore(ClientRequest request, CoordinatedOperation operation, WriteIntent write)
    {
        var created = ReadAndCreateVersion(request, operation, write);
        if (created is not { } version || StoreLocally(request, operation, version.Versions, version.Dot))
        {
            return created;
        }

        var isEntryNodeFallback =
            scope.Options.Coordinator == CoordinatorChoice.EntryNode && !operation.Replicas.IsOwner(scope.Self);
        if (isEntryNodeFallback && !hints.Policy.RequiresEntryNodeHint)
        {
            local.DotGenerator.RecordUnstoredWrite(request.Key, version.Dot);
            return version with { IsHintRefused = true };
        }

        // Never replicate a version that the coordinator failed to store, because later contexts would appear to
        // include it.
        var self = new Participation(operation.Replicas.Nodes, [], [scope.Self], [], operation.RequiredResponses);
        var missed = new ClientResponse.QuorumMissed(
            request.Operation, scope.Self, self, request.Kind, MayBeSeen: false);
        responses.Complete(operation.For(request), missed with { IsDiskFull = local.IsDiskFull });
        return null;
    }

    /// <summary>
    /// Stores a retried write locally if the newer ring requires a copy that this node does not have yet. Returns false
    /// if it cannot store that copy.
    /// </summary>
    public bool StoreForRetry(PendingWrite previousAttempt, AskedReplicas replicas)
    {
        var (operation, versions) = (previousAttempt.Operation, previousAttempt.Version.Versions);
        var isStored = previousAttempt.QuorumCounter.Succeeded.Contains(scope.Self);
        return replicas.IsOwner(scope.Self)
            ? (isStored && operation.Replicas.IsOwner(scope.Self)) || local.Merge(operation.Id, operation.Key, versions, StoreReason.Replicated)
            : replicas.IntendedOf(scope.Self) is not { } intended
                || (isStored && !IsHintForAnotherReplica(operation.Replicas, intended))
                || hints.TryAccept(operation.Id, intended, operation.Key, versions);
    }

    // Such a hint ends on the disk of a replica whose own acknowledgement may count too.
    private bool IsHintForAnotherReplica(AskedReplicas previous, NodeId intended) =>
        hints.Policy.CountsEachReplicaOnce && !previous.IsOwner(scope.Self)
        && previous.IntendedOf(scope.Self) != intended;

    private CreatedVersion? ReadAndCreateVersion(ClientRequest request, CoordinatedOperation operation, WriteIntent write)
    {
        CoreInvariant.Assert(
            scope.Recovery.Phase == RecoveryPhase.Draining || !scope.Recovery.IsWithheld(request.Key),
            "only a write from before an audit may build on a withheld row", scope.Recovery.Phase);

        // Read before generating the dot, because a damaged row starts a new incarnation.
        var row = local.Read(request.Key) ?? SiblingSet.Empty;
        // If this node had to read from disk, the other replicas probably would too.
        var shouldSendDigest = scope.SendsDigests && local.LastReadMissedCache;
        var stored = hints.MergeWithHints(row, request.Key);
        var dot = local.DotGenerator.NextDot(request.Key, write.Context, stored);
        var versions = local.Rules.Put(stored, write.Context, write.Content, write.IsTombstone, dot, scope.WallTime);
        if (ExceedsSiblingLimit(stored, versions))
        {
            responses.Complete(operation.For(request), CreateTooManySiblingsResponse(request, operation, stored));
            return null;
        }

        var isDiscarded = local.Rules.Mode == VersionMode.LastWriteWins && versions.Span[0].Dot != dot;
        return new CreatedVersion(versions, dot, shouldSendDigest ? GetReplacedRow(row, versions) : default)
        {
            Discarded = isDiscarded
                ? Sibling.Create(dot, VectorClock.Empty, write.Content, write.IsTombstone, scope.WallTime)
                : null,
        };
    }

    // A replica may overwrite its row without reading it only if merging would give the same result. The results can
    // differ, for example after a vector clock is truncated.
    private ReplacedRow GetReplacedRow(SiblingSet row, SiblingSet versions) =>
        ReferenceEquals(local.Rules.Merge(row, versions), versions) && row.HasLiveValue ? new(row.Digest, row.TotalValueBytes) : default;

    // A coordinator that is not a primary replica stores its copy as a hint for the first missing primary replica.
    private bool StoreLocally(ClientRequest request, CoordinatedOperation operation, SiblingSet versions, Dot dot)
    {
        var replicas = operation.Replicas;
        if (replicas.IsOwner(scope.Self))
        {
            return local.Replace(
                request.Operation, request.Key, versions, StoreReason.Coordinated, selector.RequiresDurableWrite(scope.Self, replicas));
        }

        if (scope.Options.Coordinator == CoordinatorChoice.EntryNode && replicas.IntendedOf(scope.Self) is null)
        {
            local.DotGenerator.RecordUnstoredWrite(request.Key, dot); // This node issues the dot but never stores the version.
            return true;
        }

        var intended = replicas.IntendedOf(scope.Self) ?? replicas.Primaries[0];
        return hints.TryAccept(request.Operation, intended, request.Key, versions, isCoordinator: true);
    }

    private bool ExceedsSiblingLimit(SiblingSet stored, SiblingSet next) =>
        next.LiveCount > scope.Options.MaxSiblings && next.LiveCount > stored.LiveCount;

    private ClientResponse.TooManySiblings CreateTooManySiblingsResponse(ClientRequest request, CoordinatedOperation operation, SiblingSet stored) =>
        new(request.Operation, scope.Self, Participation.NotAsked(operation.Replicas.Nodes, operation.RequiredResponses),
            stored.LiveCount, scope.Options.MaxSiblings, new CausalContext(stored.Context, scope.Self));
}
