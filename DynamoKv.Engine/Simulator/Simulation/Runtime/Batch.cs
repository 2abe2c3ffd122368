using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Simulation.Runtime;

/// <summary>
/// The outbox of a batch, with the share of each step, so that each line of the log gets the cause it has. Reused.
/// </summary>
/// <param name="isTracing">Whether the run has a log.</param>
/// <param name="gathers">As <see cref="DiskOptions.GathersRequests"/>.</param>
internal sealed class Batch(bool isTracing, bool gathers)
{
    private readonly Outbox _outbox = new(isTracing);
    private readonly List<OutboxMark> _marks = [];
    private readonly List<ClientRequest> _gathered = [];
    private readonly List<Message.ForwardedRequest> _forwarded = [];

    /// <summary>How many inputs the batch has.</summary>
    public int Count => _marks.Count;

    /// <summary>What a real node sends before the commit.</summary>
    public IEnumerable<OutgoingMessage> Requests => _outbox.Messages.Where(outgoing => CommitFence.IsRequest(outgoing.Message));

    /// <summary>Steps a node with an input, or keeps it for <see cref="StepGathered"/>.</summary>
    public void Take(DynamoNode node, in WaitingInput waiting, Instant now)
    {
        if (gathers && waiting.Input.What is ClientRequest request)
        {
            _gathered.Add(request);
        }
        else if (gathers && waiting.Input.What is Message.ForwardedRequest forwarded)
        {
            _forwarded.Add(forwarded);
        }
        else
        {
            Step(node, waiting, now);
        }
    }

    /// <summary>Steps a node with the requests that were kept, all in one.</summary>
    public void StepGathered(DynamoNode node, Instant now)
    {
        if (_gathered.Count + _forwarded.Count > 0)
        {
            var requests = new RequestBatch([.. _gathered], KnowsBulk: static _ => true) { Forwarded = [.. _forwarded] };
            Step(node, new WaitingInput(NodeInput.RequestsReceived(requests), Cause: 0), now);
        }
    }

    /// <summary>Forgets everything.</summary>
    public void Clear()
    {
        _marks.Clear();
        _gathered.Clear();
        _forwarded.Clear();
        _outbox.Clear();
    }

    /// <summary>Does all that the batch asks for, step by step.</summary>
    /// <param name="process">Whose batch it is.</param>
    public void Release(SimulatedNode process)
    {
        var none = default(OutboxMark);
        ref var begin = ref none;
        foreach (ref var end in CollectionsMarshal.AsSpan(_marks))
        {
            Release(process, begin, end);
            begin = ref end;
        }
    }

    /// <summary>
    /// Tells only what the disk holds: for a process that died after the disk had it and before anybody heard.
    /// </summary>
    /// <param name="process">Whose batch it was.</param>
    public void ReleaseStored(SimulatedNode process)
    {
        var index = 0;
        foreach (var end in _marks)
        {
            for (; index < end.Traces; index++)
            {
                if (_outbox.Traced[index] is { IsOnDisk: true } or TraceEvent.RowDamaged || GetsToDisk(index))
                {
                    process.Log(end.Cause, _outbox.Traced[index]);
                }
            }
        }
    }

    // A row that was buffered goes along with a later flush or write of its key in the same batch.
    private bool GetsToDisk(int index) => _outbox.Traced[index] is TraceEvent.VersionsStored { Key: var key }
        && _outbox.Traced.Skip(index + 1).Any(later => later switch
        {
            TraceEvent.RowsFlushed flushed => flushed.Keys.Contains(key),
            TraceEvent.VersionsStored stored => stored.IsOnDisk && stored.Key == key,
            _ => false,
        });

    private void Step(DynamoNode node, in WaitingInput waiting, Instant now)
    {
        node.Step(waiting.Input, now, _outbox);
        var (traces, messages, timers, responses, answers) = _outbox.Counts;
        _marks.Add(new OutboxMark(waiting.Cause, traces, messages, timers, responses, answers));
    }

    private void Release(SimulatedNode process, in OutboxMark begin, in OutboxMark end)
    {
        var cause = end.Cause;
        for (var index = begin.Traces; index < end.Traces; index++)
        {
            var entry = process.Log(cause, _outbox.TracedSpan[index]);
            cause = cause == 0 ? entry : cause; // nothing led to a client's request: its own first line leads to the rest
        }

        for (var index = begin.Messages; index < end.Messages; index++)
        {
            process.Send(_outbox.MessageSpan[index], cause);
        }

        for (var index = begin.Timers; index < end.Timers; index++)
        {
            process.Schedule(_outbox.Timers[index], cause);
        }

        for (var index = begin.Responses; index < end.Responses; index++)
        {
            process.Answer(_outbox.Responses[index]);
        }

        for (var index = begin.Answers; index < end.Answers; index++)
        {
            process.Answer(_outbox.Answers[index]);
        }
    }
}
