// The loop of a real node: batches, the commit between stepping and telling, and sleep.

namespace DynamoKv.Engine.Hosting;

public sealed partial class NodeHost
{
    private const int FewWaiting = 32;
    private const int QuietInputs = 64; // gossip of a small cluster: a node that hears only that is idle

    private readonly Outbox _noting;
    private readonly Outbox _silent = new(isTracing: false);
    private readonly RecentEvents _recent;
    private readonly EventPace _pace;
    private readonly InputPace _inputPace = new();
    private readonly Outbox _tracing = new(isTracing: true);
    private readonly AnswerRound _round;
    private readonly QueuedInput[] _batch;
    private TimeSpan _quietSince;
    private long _quietInputs;
    private long _batches, _inputs, _commitTicks, _lives;
    private int _timers;
    private volatile bool _isAlarmSet;
    private TimeSpan _alarmAt;

    private TimeSpan? OldestInput => _queue.FirstAt is { } first ? _clock.ElapsedAt(first) : null;

    // Until the node is to stop; whatever the store or the node throws ends the life.
    private void Live(NodeLife life)
    {
        var outbox = Begin(life);
        life.Node.Step(NodeInput.Started, _clock.Now, outbox);
        Finish(life, outbox, inputs: 1);
        _life = life;
        _queue.Open();
        _trouble = null; // not before: whoever reads it may ask at once
        if (!_started.TrySetResult())
        {
            Recovered?.Invoke();
        }

        NodeDrain? drain = null;
        while (true)
        {
            if (_isStopping)
            {
                _clock.Read();
                drain ??= new NodeDrain(_clock.Elapsed, _options.StopWithin, _transport!.AnnounceStop());
                if (drain.IsOver(_clock.Elapsed, OldestInput, isBusy: _pending.OpenRequests > 0 || life.Node.IsCoordinating))
                {
                    return;
                }
            }

            if (_inputPace.IsHigh && _queue.Count < FewWaiting)
            {
                Thread.Yield();
            }

            if (!TakeBatch(life))
            {
                TidyWhenIdle(life);
                Sleep(life.Timers.NextAt, drain?.NextLook);
                life.Failure?.Throw();
            }
        }
    }

    // False: there was nothing to do.
    private bool TakeBatch(NodeLife life)
    {
        var (outbox, fence) = (Begin(life), life.Node.Fence);
        var stepped = StepTimers(life, outbox);
        var taken = _queue.Take(_batch.AsSpan(0, _batch.Length - stepped));
        var waited = taken > 0 ? _time.GetElapsedTime(_batch[0].At) : TimeSpan.Zero;
        for (var index = 0; index < taken; index++)
        {
            var input = _batch[index];
            _batch[index] = default; // what still stands there was not begun
            Step(life, input, outbox);
            stepped += input.Count;
        }

        if (HasRequests && outbox.Responses.Count > 0 && life.Store.IsCommitFree)
        {
            Release(life, outbox); // answers that are due wait for no commit of what was asked after them
            outbox.Clear();
        }

        StepRequests(life, outbox);

        if (stepped == 0)
        {
            return false;
        }

        Volatile.Write(ref _inputs, _inputs + stepped);
        _inputPace.Count(_clock.Elapsed, stepped);
        if (life.Store is { WaitsForDisk: true, IsCommitFree: false } && life.Node.Fence == fence)
        {
            SendAhead(outbox);
        }

        Finish(life, outbox, stepped, waited);
        return true;
    }

    // What is answered to them is read after the commit, so no write is acknowledged that this disk has not.
    private void SendAhead(Outbox outbox)
    {
        for (var index = 0; index < outbox.Messages.Count; index++)
        {
            if (CommitFence.IsRequest(outbox.Messages[index].Message))
            {
                Send(outbox.Messages[index]);
            }
        }

        if (outbox.RemoveMessages(static outgoing => CommitFence.IsRequest(outgoing.Message)) > 0)
        {
            _transport!.Flush();
        }
    }

    // A timer does not overtake what came before it was due: an answer that was in time counts, however long it has waited here.
    private int StepTimers(NodeLife life, Outbox outbox)
    {
        if (life.Timers.NextAt is not { } next || next > _clock.Elapsed)
        {
            return 0;
        }

        var until = OldestInput ?? _clock.Elapsed;
        var stepped = 0;
        for (; stepped < (_options.MaxBatch + 1) / 2 && life.Timers.TakeDue(until) is { } timer; stepped++)
        {
            life.Node.Step(NodeInput.TimerFired(timer), _clock.Now, outbox);
        }

        return stepped;
    }

    private Outbox Begin(NodeLife life)
    {
        _clock.Read();
        _pace.GoOn(_clock.Elapsed);
        var outbox = _listeners.HasAny ? _tracing : _pace.IsResting ? _silent : _noting;
        outbox.Clear();
        Volatile.Write(ref _timers, life.Timers.Count);
        return outbox;
    }

    // Nothing leaves before the commit that it promises.
    private void Finish(NodeLife life, Outbox outbox, int inputs, TimeSpan waited = default)
    {
        _numbers.ReserveAhead(life.Store);
        var began = _time.GetTimestamp();
        life.Store.Commit();
        var took = _time.GetElapsedTime(began);
        Volatile.Write(ref _commitTicks, _commitTicks + took.Ticks);
        Volatile.Write(ref _batches, _batches + 1);
        Watch?.Committed(inputs, took, waited);
        _ring = life.Node.Scope.Placement?.Current ?? _ring;
        TellMembers(life);
        Release(life, outbox);
        foreach (var look in _looks)
        {
            look.LookAt(life.Node);
        }

        _looks.Clear();
    }

    private void Release(NodeLife life, Outbox outbox)
    {
        Tell(outbox);
        for (var index = 0; index < outbox.Messages.Count; index++)
        {
            Send(outbox.Messages[index]);
        }

        if (outbox.Messages.Count > 0)
        {
            _transport!.Flush();
        }

        for (var index = 0; index < outbox.Timers.Count; index++)
        {
            life.Timers.Add(_clock.Elapsed, outbox.Timers[index].Delay, outbox.Timers[index].Timer);
        }

        var now = _time.GetTimestamp();
        for (var index = 0; index < outbox.Responses.Count; index++)
        {
            Settle(outbox.Responses[index], now);
        }

        _round.Send();
        for (var index = 0; index < outbox.Answers.Count; index++)
        {
            _pending.Settle(outbox.Answers[index]);
        }
    }

    private void Tell(Outbox outbox)
    {
        var kept = 0;
        for (var index = 0; index < outbox.Traced.Count; index++)
        {
            var step = new TracedStep(_clock.Now, outbox.Traced[index]);
            kept += !_pace.IsResting && _recent.Add(step) ? 1 : 0;
            if (outbox.IsTracing)
            {
                _listeners.Tell(step);
            }
        }

        if (_pace.IsTooMuch(_clock.Elapsed, kept))
        {
            _recent.Clear();
        }
    }

    private void Settle(ClientResponse response, long now)
    {
        if (_pending.Take(response.Operation) is not { } request)
        {
            return;
        }

        Watch?.Answered(request.Kind, response, _time.GetElapsedTime(request.Began, now));
        request.Answer(response, _round);
    }

    private void Send(in OutgoingMessage outgoing)
    {
        var message = _travel.Stamped(RequestAge.Leaving(outgoing.Message, _clock.Now));
        if (outgoing.Receiver == Id)
        {
            TryReceive(Id, message);
        }
        else
        {
            _transport!.Post(outgoing.Receiver, message);
        }
    }

    private void TellMembers(NodeLife life)
    {
        var (epoch, quorum) = (life.Node.Scope.RingEpoch, life.Node.Scope.Quorum);
        if (life.ToldEpoch == epoch && ReferenceEquals(life.ToldQuorum, quorum))
        {
            return;
        }

        (life.ToldEpoch, life.ToldQuorum) = (epoch, quorum);
        if (_shown.Quorum != quorum)
        {
            _shown = _behaviour with { Quorum = quorum };
        }

        MembersChanged?.Invoke([.. life.Node.MembershipSnapshot().Members.Select(member => member.Record)]);
    }

    private void TidyWhenIdle(NodeLife life)
    {
        if (_clock.Elapsed - _quietSince < _options.IdleAfter)
        {
            return;
        }

        var isQuiet = _inputs - _quietInputs <= QuietInputs;
        (_quietSince, _quietInputs) = (_clock.Elapsed, _inputs);
        if (isQuiet)
        {
            life.Store.Tidy();
        }
    }
}
