namespace DynamoKv.Engine.Node.FailureDetection;

/// <summary>Suspects unresponsive peers and pings them until they reply (Dynamo paper, section 4.8.3).</summary>
internal sealed class PeerProber(NodeScope scope)
{
    private bool _isProbeScheduled;

    public void RecordMessageFrom(NodeId peer)
    {
        if (scope.PeerReachability.Heard(peer, scope.Now))
        {
            scope.Outbox.Trace(new TraceEvent.PeerHeardAgain(peer));
            scope.Roles.OnPeerRecovered(peer);
        }
    }

    public void RecordTimeout(NodeId peer)
    {
        if (peer == scope.Self)
        {
            return;
        }

        if (scope.PeerReachability.Missed(peer, scope.Now))
        {
            scope.Outbox.Trace(new TraceEvent.PeerSuspected(peer));
        }

        ScheduleProbe();
    }

    public void Handle(Message.Ping message, NodeId sender) => scope.Outbox.Send(sender, new Message.Pong());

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

    private void ScheduleProbe()
    {
        if (!_isProbeScheduled)
        {
            _isProbeScheduled = true;
            scope.Outbox.Schedule(scope.Options.SuspicionPeriod / 2, new NodeTimer.ProbeSuspects());
        }
    }
}
