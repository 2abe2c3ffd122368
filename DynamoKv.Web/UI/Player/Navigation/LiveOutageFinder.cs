namespace DynamoKv.Web.UI.Player.Navigation;

/// <summary>Finds the periods in which members of a real cluster did not respond. Reads only new events.</summary>
internal sealed class LiveOutageFinder(IClusterLog log)
{
    private readonly List<TimelineMarker> _ended = [];
    private readonly Dictionary<NodeId, TimelineMarker> _open = [];
    private long _readThrough = -1;

    public IEnumerable<TimelineMarker> Find(long head)
    {
        var beforeFirst = log.FirstEvent - 1;
        if (_readThrough < beforeFirst)
        {
            _readThrough = beforeFirst;
            _open.Clear();
            foreach (var node in log.SnapshotAt(beforeFirst).Nodes.Values.Where(node => node.IsSilent))
            {
                Open(node.Id, beforeFirst);
            }
        }

        foreach (var entry in log.ReadLog(_readThrough + 1, (int)Math.Max(0, head - _readThrough)))
        {
            _readThrough = entry.Number;
            if (entry.What is WorldEvent.MemberSilent silent)
            {
                Open(silent.Node, entry.Number);
            }
            else if (entry.What is WorldEvent.OfLive member and (WorldEvent.MemberTold or WorldEvent.MemberGone)
                && _open.Remove(member.Node, out var outage))
            {
                _ended.Add(outage with { LastEvent = entry.Number });
            }
        }

        _ended.RemoveAll(outage => outage.LastEvent <= beforeFirst);
        return _ended.Concat(_open.Values.Select(outage => outage with { LastEvent = head, IsOngoing = true }))
            .Select(outage => outage with { FirstEvent = Math.Max(beforeFirst, outage.FirstEvent) });
    }

    private void Open(NodeId node, long eventNumber) => _open.TryAdd(
        node, new TimelineMarker(eventNumber, eventNumber, TextTemplate.Format(TimelineText.MemberSilent, node), false));
}
