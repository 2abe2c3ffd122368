namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Sends a target's responses to delivered hints, after a rest if its clients need the time.</summary>
/// <remarks>
/// The hints are already stored. Their senders wait for the responses, so the rest slows down delivery (docs/adr/0076).
/// </remarks>
internal sealed class HintResponder(NodeScope scope)
{
    // A response holds only a key and a digest.
    private const int MaxWaitingResponses = 8 * SafeHintPolicy.DefaultWindow;

    private readonly List<(NodeId Holder, Message.OfHandoff Response)> _waiting = [];

    public void Respond(NodeId holder, Message.OfHandoff response)
    {
        _waiting.Add((holder, response));

        // The holder must not take the rest for a lost message.
        var rest = scope.Pacer.GetRest(scope.Options.RequestTimeout / 4);
        var isFirst = _waiting.Count == 1;
        if (isFirst && rest > TimeSpan.Zero)
        {
            scope.Outbox.Schedule(rest, new NodeTimer.HintResponsesDue());
        }
        else if (isFirst || _waiting.Count >= MaxWaitingResponses)
        {
            SendWaiting();
        }
    }

    public void SendWaiting()
    {
        foreach (var (holder, response) in _waiting)
        {
            scope.Outbox.Send(holder, response);
        }

        _waiting.Clear();
    }
}
