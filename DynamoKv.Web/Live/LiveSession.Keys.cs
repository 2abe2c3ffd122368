// The part of a live session that fetches the rows of a key which somebody has chosen.
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live;

internal sealed partial class LiveSession
{
    private const int MostWanted = 16; // of all who watch

    private readonly List<Key> _wanted = []; // the one that was looked at last, last

    /// <inheritdoc/>
    public void LookAt(Key key)
    {
        lock (_gate)
        {
            var isKnown = _wanted.Remove(key);
            _wanted.Add(key);
            _wanted.RemoveRange(0, Math.Max(0, _wanted.Count - MostWanted));
            if (!isKnown)
            {
                Fetch(key);
            }
        }
    }

    /// <summary>Under the lock. Again and again: the picture lets rows go, and begins anew after a gap.</summary>
    private void FetchWanted() => _wanted.ForEach(Fetch);

    private void Fetch(Key key)
    {
        foreach (var member in _members.Values.Where(member => MayHoldUnseen(member, key)))
        {
            _ = ShowKeyAsync(member, key);
        }
    }

    // Only what a member that is followed shows stays true.
    private bool MayHoldUnseen(LiveMember member, Key key) =>
        _log.Head.Nodes.GetValueOrDefault(member.Node) is { Condition: NodeCondition.Up, IsTraced: true, IsWhole: false } view
        && !view.Rows.ContainsKey(key);

    private async Task ShowKeyAsync(LiveMember member, Key key)
    {
        await Task.Yield(); // not under the caller's lock
        using var late = new CancellationTokenSource(_options.AskTimeout, _time);
        var held = await AnswerOrNullAsync(member.Node, client => client.HoldingAsync(key, late.Token), CancellationToken.None);
        lock (_gate)
        {
            if (!_isDisposed && held is { Versions.IsEmpty: false } && MayHoldUnseen(member, key))
            {
                Say(new WorldEvent.KeyShown(member.Node, key, held.Versions));
                Publish();
            }
        }
    }
}
