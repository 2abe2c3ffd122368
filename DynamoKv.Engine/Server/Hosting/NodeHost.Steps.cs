// How what has waited in the queue becomes inputs of the node.
namespace DynamoKv.Engine.Hosting;

public sealed partial class NodeHost
{
    private readonly List<IPendingLook> _looks = [];
    private readonly List<ClientRequest> _requests = []; // admitted, and not begun
    private readonly List<Message.ForwardedRequest> _forwarded = []; // the same, of other nodes
    private readonly Action<Message> _stepRead;
    private readonly TravelTimes _travel;
    private (NodeLife Life, Outbox Outbox, NodeId Sender) _reading; // good while messages that came together are read

    private bool HasRequests => _requests.Count + _forwarded.Count > 0;

    private void Step(NodeLife life, in QueuedInput input, Outbox outbox)
    {
        switch (input.Work)
        {
            case null when input.Several is { } several:
                _reading = (life, outbox, input.Sender);
                several.Read(_stepRead);
                break;
            case null:
                Step(life, input.Sender, input.Message!, outbox);
                break;
            case IPendingRequest request:
                Admit(request);
                break;
            case PendingCommand command:
                StepRequests(life, outbox); // what was asked before it
                Step(life, command, outbox);
                break;
            case IPendingLook look:
                _looks.Add(look);
                break;
            default:
                throw new InvalidOperationException($"{Id} received a work item of unknown type {input.Work.GetType().Name}.");
        }
    }

    private void StepRead(Message message) => Step(_reading.Life, _reading.Sender, message, _reading.Outbox);

    private void Step(NodeLife life, NodeId sender, Message message, Outbox outbox)
    {
        var due = _clock.Now + -_travel.DelayOf(sender, message);
        var arrived = RequestAge.Arrived(message, due);
        if (arrived is Message.ForwardedRequest forwarded && forwarded.Operation.Entry == sender)
        {
            _forwarded.Add(forwarded);
        }
        else
        {
            life.Node.Step(NodeInput.MessageReceived(sender, arrived), _clock.Now, outbox);
        }
    }

    // Requests wait for the end of the batch, so that puts among them can go together.
    private void Admit(IPendingRequest pending)
    {
        var number = _numbers.Next();
        if (pending.IsOver || pending.TryName(new OperationId(Id, number)) is not { } request)
        {
            _pending.GiveSeatsBack(1);
            return;
        }

        _pending.Add(number, pending);
        _requests.Add(request);
    }

    private void StepRequests(NodeLife life, Outbox outbox)
    {
        if (!HasRequests)
        {
            return;
        }

        var input = _requests is [var only] && _forwarded.Count == 0
            ? NodeInput.RequestReceived(only)
            : NodeInput.RequestsReceived(new RequestBatch([.. _requests], _transport!.KnowsBulk) { Forwarded = [.. _forwarded] });
        _forwarded.Clear();
        var before = life.Node.Scope.RequestsBegun;
        try
        {
            life.Node.Step(input, _clock.Now, outbox);
        }
        finally
        {
            _requests.RemoveRange(0, (int)(life.Node.Scope.RequestsBegun - before));
        }
    }

    private void Step(NodeLife life, PendingCommand pending, Outbox outbox)
    {
        var number = _numbers.Next();
        if (pending.IsOver || pending.TryMake(number) is not { } command)
        {
            return;
        }

        if (_pending.TryAdd(number, pending))
        {
            life.Node.Step(NodeInput.CommandReceived(command), _clock.Now, outbox);
        }
        else
        {
            pending.Fail(Refusal());
        }
    }
}
