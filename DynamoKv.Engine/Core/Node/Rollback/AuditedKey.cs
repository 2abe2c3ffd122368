namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Collects what a key's other replicas know about the versions on an old copy of a disk.</summary>
/// <remarks>
/// A witness is a complete replica that has responded, and its word is final. A replica that is auditing or rebuilding
/// may hold a reaped version or lack a live one, so its evidence counts only if no witness is available. A version then
/// stays if such a replica holds it, if one sends no evidence, if the key has no other replica, or if at least one
/// sends a horizon and none is later than the write. Otherwise, it is set aside.
/// </remarks>
/// <param name="doubtful">The live versions that the cluster may have reaped.</param>
internal sealed class AuditedKey(
    Key key, ulong digest, List<Sibling> doubtful, List<NodeId> replicas, VersionRules rules)
{
    private readonly List<AuditEvidence?> _refusals = []; // Null if a replica did not say what it holds.
    private readonly bool _hasOtherReplicas = replicas.Count > 0;
    private bool _hasWitness;

    public Key Key => key;

    public ulong Digest => digest;

    /// <summary>The replicas that have not responded.</summary>
    public IReadOnlyList<NodeId> Pending => replicas;

    /// <summary>The versions to set aside, once the key is decided.</summary>
    public SiblingSet Reaped => SiblingSet.Of(_hasWitness ? doubtful : doubtful.Where(IsUnconfirmed));

    public void Record(NodeId replica, Message response)
    {
        var isFirstResponse = replicas.Remove(replica);
        switch (response)
        {
            case Message.ReplicaGetMatched:
                doubtful.Clear();
                break;
            case Message.ReplicaGetAnswered answered:
                _hasWitness = true;
                doubtful.RemoveAll(version => HasRelatedVersion(answered.Versions, version));
                break;
            case Message.ReplicaGetRefused refused when isFirstResponse:
                _refusals.Add(refused.Evidence);
                break;
        }
    }

    public bool IsDecided(NodeScope scope) =>
        doubtful.Count == 0 || replicas.TrueForAll(replica => CanDecideWithout(replica, scope));

    private bool CanDecideWithout(NodeId replica, NodeScope scope)
    {
        if (_hasWitness)
        {
            // A wrong presumption is harmless, because repair returns any version that the absent replica holds.
            return !scope.IsReachable(replica) || scope.IsPresumedLost(replica);
        }

        // A wrong presumption only keeps versions. See "Disk snapshots can restore deleted keys" in guarantees.md.
        return scope.Roles.MaySkip(replica) || (scope.IsPresumedLost(replica) && doubtful.TrueForAll(IsHeldElsewhere));
    }

    // After a single rollback, no other replica can hold a reaped version, because every member voted to reap it.
    private bool IsHeldElsewhere(Sibling version) => _refusals.Exists(evidence =>
        evidence is not null && (evidence.Versions is not { } theirs || HasRelatedVersion(theirs, version)));

    private bool IsUnconfirmed(Sibling version) =>
        _hasOtherReplicas && !_refusals.Contains(null) && !IsHeldElsewhere(version) && !MayPostdateOtherDisks(version);

    // Earlier snapshots explain why the other replicas lack a version. An empty disk has no horizon.
    private bool MayPostdateOtherDisks(Sibling version)
    {
        var horizons = _refusals.Select(evidence => evidence?.DiskHorizon).OfType<ReapHorizon>().ToList();
        return horizons.Count > 0 && !horizons.Exists(horizon => horizon.IsLaterThan(version.Dot));
    }

    // Reaping removes the whole row, so any related version shows that the replica has not reaped this one.
    private bool HasRelatedVersion(SiblingSet theirs, Sibling version) =>
        rules.Merge(theirs, SiblingSet.Single(version)).Count <= theirs.Count;
}
