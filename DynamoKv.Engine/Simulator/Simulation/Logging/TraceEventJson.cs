namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes the fields of any event as canonical JSON.</summary>
internal static class TraceEventJson
{
    public static JsonLineWriter Write(JsonLineWriter json, TraceEvent traceEvent) => traceEvent switch
    {
        TraceEvent.Started started => json
            .WriteNumber("incarnation", started.Incarnation)
            .WriteNumber("keys", started.Keys),
        TraceEvent.RequestEntered entered => RequestJson.Write(json, entered.Request),
        TraceEvent.RequestForwarded forwarded => json
            .WriteOperation(forwarded.Operation, forwarded.Key)
            .WriteString("coordinator", forwarded.Coordinator.Value),
        TraceEvent.Coordinating coordinating => json
            .WriteOperation(coordinating.Operation, coordinating.Key)
            .WriteString("kind", coordinating.Kind.ToString())
            .WriteNodes("replicas", coordinating.Replicas)
            .WriteNumber("required", coordinating.Required),
        TraceEvent.VersionsStored stored => json
            .WriteKey(stored.Operation, stored.Key)
            .WriteString("reason", stored.Reason.ToString())
            .WriteFlagIfSet("buffered", stored.IsBuffered)
            .WriteVersions(stored.Versions),
        TraceEvent.OperationSettled settled => ResponseJson.Write(json, settled.Response),
        TraceEvent.ClientAnswered answered => ResponseJson.Write(json, answered.Response),
        TraceEvent.AnswerCounted counted => json
            .WriteOperation(counted.Operation)
            .WriteString("replica", counted.Replica.Value)
            .WriteBoolean("success", counted.IsSuccess)
            .WriteNumber("reached", counted.Reached)
            .WriteNumber("required", counted.Required),
        TraceEvent.RepairSent repair => json
            .WriteOperation(repair.Operation, repair.Key)
            .WriteString("replica", repair.Replica.Value),
        TraceEvent.PeerSuspected suspected => json.WriteString("peer", suspected.Peer.Value),
        TraceEvent.PeerHeardAgain reachable => json.WriteString("peer", reachable.Peer.Value),
        TraceEvent.RowDamaged damaged => json.WriteString("key", damaged.Key.Text),
        TraceEvent.WriteRefused refused => json
            .WriteKey(refused.Operation, refused.Key)
            .WriteString("reason", refused.Reason),
        TraceEvent.RowRemoved removed => json
            .WriteString("key", removed.Key.Text)
            .WriteString("reason", removed.Reason.ToString()),
        TraceEvent.OfHandoff handoff => HandoffJson.Write(json, handoff),
        TraceEvent.OfAntiEntropy antiEntropy => AntiEntropyJson.Write(json, antiEntropy),
        TraceEvent.OfMembership membership => MembershipJson.Write(json, membership),
        TraceEvent.OfTransfer transfer => TransferJson.Write(json, transfer),
        TraceEvent.OfReaping reaping => ReapingJson.Write(json, reaping),
        TraceEvent.RowsFlushed flushed => json
            .WriteNumber("rows", flushed.Keys.Length)
            .WriteNumber("waiting", flushed.Waiting)
            .WriteString("reason", flushed.Reason.ToString())
            .WriteKeys(flushed.Keys),
        TraceEvent.BackgroundPaced paced => WritePace(json, paced),
        WorldEvent world => WorldEventJson.Write(json, world),
    };

    private static JsonLineWriter WritePace(JsonLineWriter json, TraceEvent.BackgroundPaced paced) => json
        .WriteString("p99", paced.P99 is { } p99 ? ScenarioValueFormatter.FormatDuration(p99) : "none")
        .WriteString("threshold", ScenarioValueFormatter.FormatDuration(paced.Threshold))
        .WriteString("slicesPerSecond", paced.SlicesPerSecond.ToString("0.###", CultureInfo.InvariantCulture));
}
