// The first half of a write: its coordinator makes the new version and stores it.
using DynamoKv.Engine.Node.Handoff;

namespace DynamoKv.Engine.Node;

/// <summary>
/// What a write stores: content over what the client has seen (null: over what the coordinator holds).
/// </summary>
internal readonly record struct NewVersion(WriteContent Content, VectorClock? Context, bool IsTombstone);

/// <summary>Names a write and lets it supersede what its client has seen (Dynamo 4.4), alone or among many.</summary>
internal sealed class VersionMaker(
    NodeScope scope, LocalReplica local, HintKeeper hints, ReplicaChooser chooser, ResponseRouter answers)
{
    /// <summary>Makes the new version and stores it here. Null: it could not be, and the client is told why.</summary>
    public (SiblingSet Versions, Dot Dot)? Make(CoordinatedOperation operation, NewVersion write)
    {
        var row = local.Read(operation.Key) ?? SiblingSet.Empty; // reading first: a damaged row changes the next dot's actor
        var held = hints.AddTo(row, operation.Key);
        var dot = local.NextDot(operation.Key, write.Context ?? held.Context);
        var versions = local.Rules.Put(held, write.Context, write.Content, write.IsTombstone, dot, scope.Now);
        if (IsTooMany(held, versions))
        {
            answers.Settle(operation, TooMany(operation, held));
            return null;
        }

        if (!StoreOwn(operation, row, versions, dot))
        {
            // A version that its own coordinator does not hold must not go out: later contexts would seem to cover it.
            var self = new Participation(operation.Replicas.Nodes, [], [scope.Self], [], operation.Required);
            answers.Settle(operation, new ClientResponse.QuorumMissed(
                operation.Id, scope.Self, self, operation.Request.Kind, MayBeSeen: false));
            return null;
        }

        return (versions, dot);
    }

    // A coordinator that is no primary keeps its own copy as a hint, in the place of the first primary that is missing.
    private bool StoreOwn(CoordinatedOperation operation, SiblingSet row, SiblingSet versions, Dot dot)
    {
        var replicas = operation.Replicas;
        if (replicas.Primaries.Contains(scope.Self) || replicas.Next.Contains(scope.Self))
        {
            return local.Replace(
                operation.Id, operation.Key, row, versions, StoreReason.Coordinated, chooser.IsDurableAt(scope.Self, replicas));
        }

        if (scope.Options.Coordinator == CoordinatorChoice.EntryNode && replicas.IntendedOf(scope.Self) is null)
        {
            local.OnUnkept(operation.Key, dot); // it never holds what it names
            return true;
        }

        var intended = replicas.IntendedOf(scope.Self) ?? replicas.Primaries[0];
        return hints.Keep(operation.Id, intended, operation.Key, versions);
    }

    private bool IsTooMany(SiblingSet held, SiblingSet next) =>
        next.LiveCount > scope.Options.MaxSiblings && next.LiveCount > held.LiveCount;

    private ClientResponse.TooManySiblings TooMany(CoordinatedOperation operation, SiblingSet held) =>
        new(operation.Id, scope.Self, Participation.NotAsked(operation.Replicas.Nodes, operation.Required),
            held.LiveCount, scope.Options.MaxSiblings, new CausalContext(held.Context, scope.Self));
}
