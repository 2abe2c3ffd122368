namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes the events of a live cluster as canonical JSON.</summary>
internal static class LiveEventJson
{
    public static JsonLineWriter Write(JsonLineWriter json, WorldEvent.OfLive liveEvent) => WriteDetails(
        liveEvent is WorldEvent.MessageSeen ? json : json.WriteString("member", liveEvent.Node.Value), liveEvent);

    private static JsonLineWriter WriteDetails(JsonLineWriter json, WorldEvent.OfLive liveEvent) => liveEvent switch
    {
        WorldEvent.MemberFound found => json.WriteString("address", found.Address),
        WorldEvent.MemberTold report => json
            .WriteNumber("incarnation", report.Incarnation)
            .WriteNumber("keys", report.Keys)
            .WriteNumber("hints", report.Kept.Sum(kept => kept.Count))
            .WriteNodes("suspects", report.Suspects),
        WorldEvent.MemberSilent silent => json
            .WriteString("seenBy", silent.SeenBy.Value)
            .WriteBoolean("countsAsDown", silent.CountsAsDown),
        WorldEvent.RowsShown shown => json.WriteNumber("rows", shown.Rows.Length),
        WorldEvent.KeyShown shown => json
            .WriteString("key", shown.Key.Text)
            .WriteNumber("versions", shown.Versions.Count),
        WorldEvent.TraceMissing missing => json
            .WriteNumberIfNotNull("events", missing.Events)
            .WriteString("reason", missing.Reason),
        WorldEvent.MessageSeen seen => json
            .WriteLink(seen.Number, seen.Node, seen.Receiver)
            .WriteOperation(seen.Operation)
            .WriteString("what", seen.What.ToString())
            .WriteString("left", seen.LeftAt.ToString()),
        WorldEvent.MemberGone => json,
    };
}
