namespace DynamoKv.Engine.Node.FailureDetection;

/// <summary>Suspects unresponsive peers and pings them until they reply (Dynamo paper, section 4.8.3).</summary>
/// <remarks>
/// A peer that lets a request time out becomes a suspect, and later requests bypass it. Any message from the peer ends
/// the suspicion. Each node decides this alone. In addition, <see cref="FailureDetector"/> notices missing heartbeats,
/// so a failure is also detected without client requests (docs/adr/0013).
/// </remarks>
internal sealed class PeerProber(NodeScope scope)
{
    private bool _isProbeScheduled;

    public void RecordTimeout(NodeId peer)
    {
        if (peer == scope.Self)
        {
            return;
        }

        var isNewSuspect = scope.PeerReachability.Missed(peer, scope.Now);
        if (isNewSuspect)
        {
            scope.Outbox.Trace(new TraceEvent.PeerSuspected(peer));
        }

        ScheduleProbe();
    }

    private void ScheduleProbe()
    {
        if (!_isProbeScheduled)
        {
            _isProbeScheduled = true;
            scope.Outbox.Schedule(scope.Options.SuspicionPeriod / 2, new NodeTimer.ProbeSuspects());
        }
    }

    public void Handle(NodeTimer.ProbeSuspects timer)
    {
        _isProbeScheduled = false;
        foreach (var suspect in scope.PeerReachability.Suspects)
        {
            scope.PeerReachability.Missed(suspect, scope.Now); // Keep the peer marked as suspect until it responds.
            scope.Outbox.Send(suspect, new Message.Ping());
            ScheduleProbe();
        }
    }

    public void Handle(Message.Ping message, NodeId sender) => scope.Outbox.Send(sender, new Message.Pong());

    public void RecordMessageFrom(NodeId peer)
    {
        var wasSuspect = scope.PeerReachability.Heard(peer, scope.Now);
        if (wasSuspect)
        {
            scope.Outbox.Trace(new TraceEvent.PeerHeardAgain(peer));
            scope.Roles.OnPeerRecovered(peer);
        }
    }
}
