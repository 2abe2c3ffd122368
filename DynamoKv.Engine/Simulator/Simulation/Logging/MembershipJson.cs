namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes membership and failure detection events and messages as canonical JSON.</summary>
internal static class MembershipJson
{
    public static JsonLineWriter Write(JsonLineWriter json, TraceEvent.OfMembership traceEvent) => traceEvent switch
    {
        TraceEvent.MemberChanged changed => json
            .WriteString("member", changed.Member.Value)
            .WriteString("phase", changed.Phase.ToString())
            .WriteNumber("generation", changed.Generation),
        TraceEvent.PlacementChanged placed => json
            .WriteNumber("epoch", placed.Epoch)
            .WriteNodes("members", placed.Members)
            .WriteNodes("next", placed.Next),
        TraceEvent.QuorumChanged quorum => json.WriteQuorum("quorum", quorum.Quorum).WriteQuorum("next", quorum.Next),
        TraceEvent.PeerStatusChanged status => json
            .WriteString("peer", status.Peer.Value)
            .WriteString("status", status.Status.ToString())
            .WriteString("phi", status.Phi.ToString("0.00", CultureInfo.InvariantCulture))
            .WriteString("silence", ScenarioValueFormatter.FormatDuration(status.Silence)),
        TraceEvent.ChangeStaged staged => json
            .WriteString("member", staged.Member.Value)
            .WriteString("change", staged.IsJoin ? "join" : "leave"),
        TraceEvent.PlanEmptied emptied => json
            .WriteBoolean("committed", emptied.IsCommitted)
            .WriteNodes("joining", emptied.Joining)
            .WriteNodes("leaving", emptied.Leaving),
        TraceEvent.ChangeCompleted completed => json.WriteNumber("epoch", completed.Epoch),
    };

    private static JsonLineWriter WriteQuorum(this JsonLineWriter json, string name, Quorum? quorum) => quorum is null
        ? json
        : json.WriteString(name, string.Create(
            CultureInfo.InvariantCulture,
            $"n={quorum.N}, r={quorum.R}, w={quorum.W}, pr={quorum.PrimariesRead}, pw={quorum.PrimariesWrite}"));

    /// <summary>Writes only a summary of the membership view, because gossip messages are frequent.</summary>
    public static void Write(JsonLineWriter json, Message.OfMembership message)
    {
        json.WriteNumber("epoch", message.View.Epoch);
        json.WriteNumber("members", message.View.Members.Length);
        json.WriteString("digest", message.View.Digest.ToString("x16", CultureInfo.InvariantCulture));
    }
}
