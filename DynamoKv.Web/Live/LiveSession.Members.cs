// The part of a live session that asks members how they stand.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live;

internal sealed partial class LiveSession
{
    private readonly RecentAnswers _answers = new();
    private Task _refresh = Task.CompletedTask;
    private long? _refreshedAt;

    /// <inheritdoc/>
    public OperationRates? Rates
    {
        get
        {
            lock (_gate)
            {
                return _answers.RatesAt(Now);
            }
        }
    }

    /// <inheritdoc/>
    public Task RefreshAsync(CancellationToken cancellation)
    {
        Task running;
        lock (_gate)
        {
            var isFresh = _refreshedAt is { } at && _time.GetElapsedTime(at) < _options.FreshFor;
            if (_refresh.IsCompleted && !isFresh && !_isDisposed)
            {
                _refresh = AskAllAsync();
            }

            running = _refresh;
        }

        return running.WaitAsync(cancellation);
    }

    /// <summary>First this member, which knows who the others are; then all others side by side.</summary>
    private async Task AskAllAsync()
    {
        await Task.Yield(); // not under the caller's lock
        await PollAsync(_self);
        Task[] awaited, expected;
        lock (_gate)
        {
            awaited = [.. Others().Where(member => Ask(member).IsWaitedFor).Select(member => member.Poll!)];
            expected = [.. Others().Where(member => IsExpected(member) || HasNewLife(member)).Select(member => member.Poll!)];
        }

        if (awaited.Length > 0)
        {
            using var enough = new CancellationTokenSource();
            await Task.WhenAny(Task.WhenAll(awaited), Task.Delay(_options.WaitForMembers, _time, enough.Token));
            await enough.CancelAsync();
        }

        await Task.WhenAll(expected);
        lock (_gate)
        {
            foreach (var member in Others().Where(IsOverdue))
            {
                TakeSilence(member);
            }

            Publish();
            _refreshedAt = _time.GetTimestamp();
        }
    }

    private IEnumerable<LiveMember> Others() => _members.Values.Where(member => member != _self);

    /// <summary>
    /// Whether a member would be told as silent against all that is known: gossip hears it, and it was never asked, or not
    /// for a while. Its answer is waited for as long as it may take.
    /// </summary>
    private bool IsExpected(LiveMember member) =>
        member.Account is null
        && RecordOf(member.Node) is { Status: PeerStatus.Up, LastHeard: { } heard }
        && (member.SilentAt is not { } since || (heard > since && Now - since >= _options.SilenceHolds));

    /// <summary>Whether gossip hears a later life than the one that was asked: what was learnt of that says nothing of this one.</summary>
    private bool HasNewLife(LiveMember member) => RecordOf(member.Node) is { Status: PeerStatus.Up } heard && heard.Life > member.AskedLife;

    /// <summary>The opposite: its last answer would be told as of now, though gossip counts it as down and no new one has come.</summary>
    private bool IsOverdue(LiveMember member) =>
        member is { Account: not null, Poll.IsCompleted: false } && RecordOf(member.Node)?.Status == PeerStatus.Down;

    /// <summary>One question at a time, but for one that went to an earlier life: that may never be answered.</summary>
    private LiveMember Ask(LiveMember member)
    {
        if (member.Poll is null or { IsCompleted: true } || HasNewLife(member))
        {
            member.Poll = PollAsync(member);
        }

        return member;
    }

    /// <summary>Asks one member and takes its answer in, or its silence. Never fails.</summary>
    private async Task PollAsync(LiveMember member)
    {
        var (poll, life) = (++member.Polls, RecordOf(member.Node)?.Life);
        await Task.Yield();
        var (asked, began) = (LiveTime.Now(_time), _time.GetTimestamp());
        MemberAccount? account = null;
        try
        {
            using var late = new CancellationTokenSource(_options.AskTimeout, _time);
            account = await member.Client.AccountAsync(late.Token);
        }
        catch (Exception silent) when (IsSilence(silent))
        {
            // taken in as silence
        }

        lock (_gate)
        {
            if (_isDisposed || member.Polls != poll || _members.GetValueOrDefault(member.Node) != member)
            {
                return;
            }

            if (account is null)
            {
                member.AskedLife = life;
                TakeSilence(member);
            }
            else
            {
                TakeIn(member, account, asked, _time.GetElapsedTime(began));
            }

            Publish();
        }
    }

    private static bool IsSilence(Exception problem) =>
        problem is PeerSilentException or NodeBusyException or NodeStoppedException or OperationCanceledException;

    private void TakeIn(LiveMember member, MemberAccount account, Instant asked, TimeSpan roundTrip)
    {
        Say(_faults.TakeIn(member.Node, account.Faults));
        (member.Address, member.Build, member.Load) = (account.Address, account.Build, account.Load);
        var said = account.Whole(_rings);
        if (member.Account?.LifeBegan != said.LifeBegan)
        {
            _answers.Forget(member.Node);
        }

        _answers.Add(member.Node, Now, account.Answers);
        (member.Account, member.Trouble, member.AnsweredAt) = (said, account.Trouble, LiveTime.Now(_time));
        member.AskedLife = said.Incarnation;
        member.AnswerTime = member == _self ? null : roundTrip;
        var ahead = account.SaidAt - (asked + (roundTrip / 2));
        member.Clock = member == _self ? ClockReading.Own : ClockReading.Of(ahead, roundTrip);
        if (member is { IsHeard: true, HasShownRows: false })
        {
            _ = ShowRowsAsync(member);
        }

        SayIfNews(member, new WorldEvent.MemberTold(
            member.Node, said.Incarnation, said.LifeBegan, said.Store.Keys,
            [.. said.Handoff.Targets.Select(kept => new KeptFor(kept.Target, kept.Count, kept.Oldest))], said.Suspects)
        {
            Tombstones = said.Store.Tombstones,
        });
        if (said.Placement is { } placement)
        {
            _placements.Learn(_log.Last, placement);
        }

        if (member == _self)
        {
            FollowMembership(said.Membership.Members.IsEmpty
                ? said.Placement?.Current.Members.Select(founder => (founder.Id, "")) ?? []
                : said.Membership.Members.Where(known => known.Record.Phase != MemberPhase.Removed).Select(known => (known.Record.Id, known.Record.Address)));
        }
    }

    /// <summary>
    /// Silence is no news of the member's fate: only what the failure detector of this member makes of it is told.
    /// </summary>
    private void TakeSilence(LiveMember member)
    {
        (member.Account, member.Trouble, member.Build, member.Load) = (null, null, null, null);
        member.SilentAt = Now;
        _answers.Forget(member.Node);
        Say(_faults.TakeSilence(member.Node, _time.GetUtcNow()));
        SayIfNews(member, new WorldEvent.MemberSilent(member.Node, _host.Id, RecordOf(member.Node)?.Status == PeerStatus.Down));
    }

    private void SayIfNews(LiveMember member, WorldEvent.OfLive what)
    {
        if (!what.Equals(member.LastSaid))
        {
            member.LastSaid = what;
            Say(what);
        }
    }

    private void FollowMembership(IEnumerable<(NodeId Id, string Address)> known)
    {
        var now = known.ToDictionary(member => member.Id, member => member.Address);
        foreach (var gone in Others().Where(member => !now.ContainsKey(member.Node)).ToList())
        {
            _members.Remove(gone.Node);
            _answers.Forget(gone.Node);
            Say(_faults.Forget(gone.Node));
            if (gone.IsHeard)
            {
                _inbox.End(gone.Node, "The node has left the cluster.");
            }

            WriteGaps(_inbox.Forget(gone.Node)); // any line of it that came later would bring it back
            Say(new WorldEvent.MemberGone(gone.Node));
        }

        foreach (var (id, address) in now.Where(member => !_members.ContainsKey(member.Key)).OrderBy(member => member.Key))
        {
            _members.Add(id, new LiveMember(new RemoteMemberClient(id, _questions, _options, _time)));
            Say(new WorldEvent.MemberFound(id, address));
        }

        FollowMembers();
    }
}
