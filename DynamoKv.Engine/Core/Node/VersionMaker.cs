// The first half of a write: its coordinator makes the new version and stores it.
using DynamoKv.Engine.Node.Handoff;

namespace DynamoKv.Engine.Node;

/// <summary>
/// What a write stores: content over what the client has seen (null: over what the coordinator holds).
/// </summary>
internal readonly record struct NewVersion(WriteContent Content, VectorClock? Context, bool IsTombstone);

/// <summary>What a write came to at its coordinator.</summary>
/// <param name="Versions">What the coordinator holds after it, the new version among them: always sent whole.</param>
internal readonly record struct MadeVersion(SiblingSet Versions, Dot Dot, ReplacedRow Replaces);

/// <summary>Names a write and lets it supersede what its client has seen (Dynamo 4.4), alone or among many.</summary>
internal sealed class VersionMaker(
    NodeScope scope, LocalReplica local, HintKeeper hints, ReplicaChooser chooser, ResponseRouter answers)
{
    /// <summary>Makes the new version and stores it here. Null: it could not be, and the client is told why.</summary>
    /// <param name="operation">That of the request, or of another that differs in nothing else.</param>
    public MadeVersion? Make(ClientRequest request, CoordinatedOperation operation, NewVersion write)
    {
        var made = local.TryMakeOver(request.Key, write) ?? ReadAndMake(request, operation, write);
        if (made is var (versions, dot, _) && !StoreOwn(request, operation, versions, dot))
        {
            // A version that its own coordinator does not hold must not go out: later contexts would seem to cover it.
            var self = new Participation(operation.Replicas.Nodes, [], [scope.Self], [], operation.Required);
            answers.Settle(operation, new ClientResponse.QuorumMissed(
                request.Operation, scope.Self, self, request.Kind, MayBeSeen: false));
            return null;
        }

        return made;
    }

    /// <summary>
    /// Stores a write that begins again, where the newer ring asks more of this node than it has kept. False: the disk is full.
    /// </summary>
    public bool KeepAgain(PendingWrite first, AskedReplicas replicas)
    {
        var (operation, versions) = (first.Operation, first.Made.Versions);
        var hasKept = first.Tally.Succeeded.Contains(scope.Self);
        return replicas.IsOwner(scope.Self)
            ? (hasKept && operation.Replicas.IsOwner(scope.Self)) || local.Merge(operation.Id, operation.Key, versions, StoreReason.Replicated)
            : hasKept || replicas.IntendedOf(scope.Self) is not { } intended || hints.Keep(operation.Id, intended, operation.Key, versions);
    }

    private MadeVersion? ReadAndMake(ClientRequest request, CoordinatedOperation operation, NewVersion write)
    {
        var row = local.Read(request.Key) ?? SiblingSet.Empty; // reading first: a damaged row changes the next dot's actor
        var isWorthNaming = scope.SendsDigests && local.HadToFetch; // the others would have to, too
        var held = hints.AddTo(row, request.Key);
        var dot = local.Dots.Next(request.Key, write.Context, held);
        var versions = local.Rules.Put(held, write.Context, write.Content, write.IsTombstone, dot, scope.Now);
        if (IsTooMany(held, versions))
        {
            answers.Settle(operation, TooMany(request, operation, held));
            return null;
        }

        return new MadeVersion(versions, dot, isWorthNaming ? Replaced(row, versions) : default);
    }

    // A replica has to come to what a merge would give it, and that may keep what a put drops: by a truncated clock, say.
    private ReplacedRow Replaced(SiblingSet row, SiblingSet versions) =>
        ReferenceEquals(local.Rules.Merge(row, versions), versions) && row.HasLiveValue ? new(row.Digest, row.ValueBytes) : default;

    // A coordinator that is no primary keeps its own copy as a hint, in the place of the first primary that is missing.
    private bool StoreOwn(ClientRequest request, CoordinatedOperation operation, SiblingSet versions, Dot dot)
    {
        var replicas = operation.Replicas;
        if (replicas.IsOwner(scope.Self))
        {
            return local.Replace(
                request.Operation, request.Key, versions, StoreReason.Coordinated, chooser.IsDurableAt(scope.Self, replicas));
        }

        if (scope.Options.Coordinator == CoordinatorChoice.EntryNode && replicas.IntendedOf(scope.Self) is null)
        {
            local.Dots.OnUnkept(request.Key, dot); // it never holds what it names
            return true;
        }

        var intended = replicas.IntendedOf(scope.Self) ?? replicas.Primaries[0];
        return hints.Keep(request.Operation, intended, request.Key, versions);
    }

    private bool IsTooMany(SiblingSet held, SiblingSet next) =>
        next.LiveCount > scope.Options.MaxSiblings && next.LiveCount > held.LiveCount;

    private ClientResponse.TooManySiblings TooMany(ClientRequest request, CoordinatedOperation operation, SiblingSet held) =>
        new(request.Operation, scope.Self, Participation.NotAsked(operation.Replicas.Nodes, operation.Required),
            held.LiveCount, scope.Options.MaxSiblings, new CausalContext(held.Context, scope.Self));
}
