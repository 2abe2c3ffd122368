namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes key range transfer events and messages (Dynamo paper, section 4.9) as canonical JSON.</summary>
internal static class TransferJson
{
    public static JsonLineWriter Write(JsonLineWriter json, TraceEvent.OfTransfer traceEvent) => traceEvent switch
    {
        TraceEvent.TransferOffered offered => json
            .WriteString("target", offered.Target.Value)
            .WriteNumber("ranges", offered.Ranges)
            .WriteNumber("keys", offered.Keys)
            .WriteString("reason", offered.Reason),
        TraceEvent.StraysHandedOver strays => json
            .WriteNumber("keys", strays.Keys)
            .WriteNumber("left", strays.StraysLeft),
        TraceEvent.TransfersSwitched switched => json.WriteBoolean("paused", switched.IsPaused),
        TraceEvent.TransferStarted started => json
            .WriteString("source", started.Source.Value)
            .WriteNumber("ranges", started.Ranges)
            .WriteString("reason", started.Reason),
        TraceEvent.TransferResumed resumed => json
            .WriteString("source", resumed.Source.Value)
            .WriteNumber("keysDone", resumed.KeysDone),
        TraceEvent.TransferBatchStored stored => json
            .WriteString("source", stored.Source.Value)
            .WriteNumber("keys", stored.Keys)
            .WriteNumber("keysDone", stored.KeysDone)
            .WriteNumber("keysTotal", stored.KeysTotal),
        TraceEvent.TransferCompleted completed => json
            .WriteString("source", completed.Source.Value)
            .WriteNumber("keysDone", completed.KeysDone)
            .WriteString("reason", completed.Reason),
        TraceEvent.TransferSourceReplaced replaced => json
            .WriteString("source", replaced.Source.Value)
            .WriteNodes("others", replaced.Others),
    };

    public static void Write(JsonLineWriter json, Message.OfTransfer message)
    {
        json.WriteNumber("epoch", message.Epoch);
        switch (message)
        {
            case Message.TransferOffer offer:
                json.WriteTransferFields(offer.Move);
                json.WriteNumber("ranges", offer.Ranges);
                json.WriteNumber("keys", offer.Keys);
                break;
            case Message.TransferRequest request:
                json.WriteTransferFields(request.Move, request.InsteadOf, request.After);
                json.WriteNumber("limit", request.Limit);
                break;
            case Message.TransferBatch batch:
                json.WriteTransferFields(batch.Move, batch.InsteadOf, batch.After);
                json.WriteKeys(batch.Rows.Select(row => row.Key));
                json.WriteBoolean("last", batch.IsLast);
                break;
            case Message.TransferPaused paused:
                json.WriteTransferFields(paused.Move, paused.InsteadOf);
                break;
            case Message.TransferFinished finished:
                json.WriteTransferFields(finished.Move);
                break;
            default:
                WriteStrayRowMessage(json, message);
                break;
        }
    }

    private static void WriteStrayRowMessage(JsonLineWriter json, Message.OfTransfer message)
    {
        switch (message)
        {
            case Message.StrayCheck check:
                json.WriteKeys(check.Keys.Select(key => key.Key));
                break;
            case Message.StrayChecked @checked:
                json.WriteKeys(@checked.Held.Select(key => key.Key), "held");
                json.WriteKeys(@checked.Wanted, "wanted");
                break;
            case Message.StrayRows rows:
                json.WriteKeys(rows.Rows.Select(row => row.Key));
                break;
            case Message.StrayRowsMerged merged:
                json.WriteKeys(merged.Keys.Select(key => key.Key));
                if (!merged.Rejected.IsEmpty)
                {
                    json.WriteKeys(merged.Rejected.Select(key => key.Key), "rejected");
                }

                break;
            default:
                throw new InvalidOperationException($"The event log cannot serialize the type {message.GetType().Name}.");
        }
    }

    private static void WriteTransferFields(this JsonLineWriter json, ulong move, NodeId? insteadOf = null, Key? after = null)
    {
        json.WriteString("move", move.ToString("x16", CultureInfo.InvariantCulture));
        if (insteadOf is { } unresponsiveNode)
        {
            json.WriteString("insteadOf", unresponsiveNode.Value);
        }

        if (after is { } key)
        {
            json.WriteString("after", key.Text);
        }
    }

    public static JsonLineWriter WriteKeys(this JsonLineWriter json, IEnumerable<Key> keys, string name = "keys")
    {
        json.WriteStartArray(name);
        foreach (var key in keys)
        {
            json.WriteStringValue(key.Text);
        }

        json.WriteEndArray();
        return json;
    }
}
