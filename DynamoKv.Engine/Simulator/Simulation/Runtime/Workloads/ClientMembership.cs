namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>The members that the named clients know, identified by their indexes in the node table.</summary>
/// <param name="followsChanges">False if the clients know only the initial ring.</param>
internal sealed class ClientMembership(IClientHost host, bool followsChanges)
{
    // In the order of the node table, so that following a membership that never changes does not change a run.
    private int[] _members = [.. Enumerable.Range(0, host.Nodes.Count)];
    private Placement? _placement; // Null until the clients learn of a change.

    public int[] GetMembers()
    {
        Refresh();
        return _members;
    }

    /// <summary>Picks a member, consuming one random value.</summary>
    public int Pick(DeterministicRandom random)
    {
        Refresh();
        return _members[random.NextInt32(_members.Length)];
    }

    public ImmutableArray<NodeId> GetPrimaries(Key key)
    {
        Refresh();
        return _placement?.Current.PreferenceListOf(key, _placement.Quorum.N) ?? host.GetPrimaries(key);
    }

    /// <summary>Returns the first running node at or after an index, wrapping around, or null if none is.</summary>
    public int? FindNextRunning(int first)
    {
        Refresh();
        for (var tried = 0; tried < host.Nodes.Count; tried++)
        {
            var node = (first + tried) % host.Nodes.Count;
            if (followsChanges ? _members.Contains(node) && host.IsUp(node) : host.AllowsFailoverTo(node))
            {
                return node;
            }
        }

        return null;
    }

    // The clients keep the newest ring that they have seen, even if the nodes that knew it crash.
    private void Refresh()
    {
        if (followsChanges && host.GetNewestPlacement() is { } newest && newest.Epoch > (_placement?.Epoch ?? 0))
        {
            int[] members =
                [.. Enumerable.Range(0, host.Nodes.Count).Where(node => newest.Current.HasMember(host.Nodes[node]))];

            // An admin command can add a member that was never started, which clients cannot contact.
            if (members.Length > 0)
            {
                (_placement, _members) = (newest, members);
            }
        }
    }
}
