using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Engine.Hosting.Requests;
using DynamoKv.Engine.Hosting.Traces;

namespace DynamoKv.Engine.Hosting.EventLoop;

/// <summary>
/// Processes a real node's outbox by sending messages, scheduling timers, and completing requests and commands. Used
/// only by the event loop.
/// </summary>
internal sealed class NodeOutputDispatcher(EventLoopContext context, NodeTraceRecorder trace)
{
    private readonly ResponseDispatcher _responseDispatcher = new(context.Time, () => context.Observer);
    private readonly TransitDelayEstimator _transitDelayEstimator = new(context.Clock);

    /// <summary>
    /// Sends requests to other nodes before the commit (docs/adr/0036). Their responses are processed after the
    /// commit, so the node never acknowledges a write that is missing from its own disk.
    /// </summary>
    public void SendRequestsEarly(Outbox outbox)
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
            context.Transport.Flush();
        }
    }

    /// <summary>Sends or schedules everything in the outbox. Its writes must already be committed.</summary>
    public void Release(Outbox outbox, TimerQueue timers)
    {
        trace.Record(outbox);
        for (var index = 0; index < outbox.Messages.Count; index++)
        {
            Send(outbox.Messages[index]);
        }

        if (outbox.Messages.Count > 0)
        {
            context.Transport.Flush();
        }

        for (var index = 0; index < outbox.Timers.Count; index++)
        {
            timers.Add(context.Clock.Elapsed, outbox.Timers[index].Delay, outbox.Timers[index].Timer);
        }

        var now = context.Time.GetTimestamp();
        for (var index = 0; index < outbox.Responses.Count; index++)
        {
            var response = outbox.Responses[index];
            if (context.Inbox.Pending.RemoveRequest(response.Operation) is { } request)
            {
                context.Observer?.Answered(request.Kind, response, context.Time.GetElapsedTime(request.ArrivalTimestamp, now));
                request.DeliverResponse(response, _responseDispatcher);
            }
        }

        _responseDispatcher.Flush();
        for (var index = 0; index < outbox.Answers.Count; index++)
        {
            context.Inbox.Pending.CompleteCommand(outbox.Answers[index]);
        }
    }

    private void Send(in OutgoingMessage outgoing)
    {
        var message = _transitDelayEstimator.AddSendTimestamp(RequestAgeConverter.ToRelativeAge(outgoing.Message, context.Clock.Now));
        if (outgoing.Receiver == context.Id)
        {
            context.Inbox.TryReceive(context.Id, message);
        }
        else
        {
            context.Transport.Post(outgoing.Receiver, message);
        }
    }
}
