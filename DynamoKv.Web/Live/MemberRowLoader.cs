using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live;

/// <summary>
/// Loads stored rows into the live log, because the members' event streams contain only changes. It loads each member's
/// first page of rows, and the keys that viewers have selected. The caller must hold the session's lock.
/// </summary>
internal sealed class MemberRowLoader(
    Lock gate, MemberDirectory members, LiveEventPublisher events, LiveOptions options, TimeProvider time)
{
    private const int MaxSelectedKeys = 16; // The limit is shared by all viewers.

    private readonly List<Key> _selectedKeys = []; // Ordered from least to most recently selected.

    public void Select(Key key)
    {
        var wasSelected = _selectedKeys.Remove(key);
        _selectedKeys.Add(key);
        _selectedKeys.RemoveRange(0, Math.Max(0, _selectedKeys.Count - MaxSelectedKeys));
        if (!wasSelected)
        {
            LoadKey(key);
        }
    }

    public void ClearSelection() => _selectedKeys.Clear();

    /// <summary>
    /// Loads the rows for the selected keys. Call this method periodically, because the snapshot evicts rows and is
    /// reset when events are missed.
    /// </summary>
    public void LoadSelectedKeys() => _selectedKeys.ForEach(LoadKey);

    public void LoadFirstPageIfNeeded(LiveMember member)
    {
        if (NeedsFirstPage(member))
        {
            _ = LoadFirstPageAsync(member);
        }
    }

    private static bool NeedsFirstPage(LiveMember member) => member is { IsTraceConnected: true, HasLoggedRows: false };

    private async Task LoadFirstPageAsync(LiveMember member)
    {
        try
        {
            using var timeout = new CancellationTokenSource(options.RequestTimeout, time);
            var page = await member.Client.ReadRowsAsync(new RowQuery(null, "", options.InitialRowCount), timeout.Token);
            lock (gate)
            {
                if (members.Find(member.Node) == member && NeedsFirstPage(member))
                {
                    member.HasLoggedRows = true;
                    var rows = page.Rows.Select(row => new ShownRow(row.Key, row.Versions));
                    events.Append(new WorldEvent.RowsShown(member.Node, [.. rows]) { HasMore = !page.IsLast });
                    LoadSelectedKeys();
                    events.Publish();
                }
            }
        }
        catch (Exception error) when (MemberDirectory.IsNoResponseError(error))
        {
            // The member's next successful poll retries the load.
        }
    }

    private void LoadKey(Key key)
    {
        foreach (var member in members.All.Where(member => MayHaveUnloadedRow(member, key)))
        {
            _ = LoadKeyAsync(member, key);
        }
    }

    /// <summary>False if the member's events are not being streamed, because a loaded row would go stale.</summary>
    private bool MayHaveUnloadedRow(LiveMember member, Key key) =>
        events.Log.Head.Nodes.GetValueOrDefault(member.Node)
            is { Condition: NodeCondition.Up, IsTraced: true, IsWhole: false } view
        && !view.Rows.ContainsKey(key);

    private async Task LoadKeyAsync(LiveMember member, Key key)
    {
        await Task.Yield(); // Continue outside the caller's lock.
        using var timeout = new CancellationTokenSource(options.RequestTimeout, time);
        var row = await members.QueryAsync(
            member.Node, client => client.GetKeyStateAsync(key, timeout.Token), CancellationToken.None);
        lock (gate)
        {
            if (!events.IsClosed && row is { Versions.IsEmpty: false } && MayHaveUnloadedRow(member, key))
            {
                events.Append(new WorldEvent.KeyShown(member.Node, key, row.Versions));
                events.Publish();
            }
        }
    }
}
