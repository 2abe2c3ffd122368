namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes hinted handoff events and messages as canonical JSON.</summary>
internal static class HandoffJson
{
    public static JsonLineWriter Write(JsonLineWriter json, TraceEvent.OfHandoff traceEvent) => traceEvent switch
    {
        TraceEvent.FallbackAsked requested => json
            .WriteOperation(requested.Operation, requested.Key)
            .WriteString("holder", requested.Holder.Value)
            .WriteString("intended", requested.Intended.Value),
        TraceEvent.HintKept kept => json
            .WriteKey(kept.Operation, kept.Key)
            .WriteString("target", kept.Target.Value)
            .WriteVersions(kept.Versions),
        TraceEvent.HintDelivered delivered => json
            .WriteString("key", delivered.Key.Text)
            .WriteString("target", delivered.Target.Value),
        TraceEvent.HintDropped dropped => json
            .WriteString("key", dropped.Key.Text)
            .WriteString("target", dropped.Target.Value)
            .WriteString("loss", dropped.Loss.ToString()),
        TraceEvent.HintRedirected redirected => json
            .WriteString("key", redirected.Key.Text)
            .WriteString("target", redirected.Target.Value)
            .WriteNodes("owners", redirected.Owners),
    };

    public static void Write(JsonLineWriter json, Message.OfHandoff message)
    {
        json.WriteString("key", message.Key.Text);
        switch (message)
        {
            case Message.HintDelivery delivery:
                json.WriteVersions(delivery.Versions);
                break;
            case Message.HintAcknowledged acknowledged:
                json.WriteString("digest", acknowledged.Digest.ToString("x16", CultureInfo.InvariantCulture));
                break;
            case Message.HintRefused:
                break;
            default:
                throw new InvalidOperationException($"The event log cannot serialize the type {message.GetType().Name}.");
        }
    }
}
