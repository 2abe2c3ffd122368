namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes tombstone reaping events and messages as canonical JSON.</summary>
internal static class ReapingJson
{
    public static JsonLineWriter Write(JsonLineWriter json, TraceEvent.OfReaping traceEvent) => traceEvent switch
    {
        TraceEvent.ReapingProposed proposed => json
            .WriteNumber("round", proposed.Round)
            .WriteNumber("keys", proposed.Keys)
            .WriteNumber("members", proposed.Members)
            .WriteBoolean("second", proposed.IsSecond),
        TraceEvent.ReapingEnded ended => json
            .WriteNumber("round", ended.Round)
            .WriteNumber("agreed", ended.Agreed)
            .WriteNumber("keys", ended.Keys)
            .WriteNodes("silent", ended.Silent)
            .WriteBoolean("second", ended.IsSecond),
    };

    public static void Write(JsonLineWriter json, Message.OfReaping message)
    {
        json.WriteNumber("round", message.Round);
        switch (message)
        {
            case Message.ReapProposed proposed:
                json.WriteNumber("epoch", proposed.Epoch);
                WriteKeys(json, proposed.Keys);
                break;
            case Message.ReapAnswered answered:
                json.WriteNumber("agreed", answered.Agreed.Count(isAgreed => isAgreed));
                json.WriteNumber("keys", answered.Agreed.Length);
                break;
            case Message.ReapAgreed agreed:
                WriteKeys(json, agreed.Keys);
                break;
            default:
                throw new InvalidOperationException($"The event log cannot serialize the type {message.GetType().Name}.");
        }
    }

    private static void WriteKeys(JsonLineWriter json, IEnumerable<ReapedKey> keys)
    {
        json.WriteStartObject("digests");
        foreach (var (key, digest) in keys)
        {
            json.WriteString(key.Text, digest.ToString("x16", CultureInfo.InvariantCulture));
        }

        json.WriteEndObject();
    }
}
