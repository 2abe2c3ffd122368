namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes key range transfer events and messages (Dynamo paper, section 4.9) as canonical JSON.</summary>
internal static class TransferJson
{
    public static void Write(JsonLineWriter json, TraceEvent.OfTransfer traceEvent)
    {
        switch (traceEvent)
        {
            case TraceEvent.TransferOffered offered:
                json.WriteString("target", offered.Target.Value);
                json.WriteNumber("ranges", offered.Ranges);
                json.WriteNumber("keys", offered.Keys);
                json.WriteString("reason", offered.Reason);
                break;
            case TraceEvent.StraysHandedOver strays:
                json.WriteNumber("keys", strays.Keys);
                json.WriteNumber("left", strays.StraysLeft);
                break;
            case TraceEvent.TransfersSwitched switched:
                json.WriteBoolean("paused", switched.IsPaused);
                break;
            default:
                WriteReceiverEvent(json, traceEvent);
                break;
        }
    }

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

    private static void WriteReceiverEvent(JsonLineWriter json, TraceEvent.OfTransfer traceEvent)
    {
        switch (traceEvent)
        {
            case TraceEvent.TransferStarted started:
                json.WriteString("source", started.Source.Value);
                json.WriteNumber("ranges", started.Ranges);
                json.WriteString("reason", started.Reason);
                break;
            case TraceEvent.TransferResumed resumed:
                json.WriteString("source", resumed.Source.Value);
                json.WriteNumber("keysDone", resumed.KeysDone);
                break;
            case TraceEvent.TransferBatchStored stored:
                json.WriteString("source", stored.Source.Value);
                json.WriteNumber("keys", stored.Keys);
                json.WriteNumber("keysDone", stored.KeysDone);
                json.WriteNumber("keysTotal", stored.KeysTotal);
                break;
            case TraceEvent.TransferCompleted completed:
                json.WriteString("source", completed.Source.Value);
                json.WriteNumber("keysDone", completed.KeysDone);
                json.WriteString("reason", completed.Reason);
                break;
            case TraceEvent.TransferSourceReplaced replaced:
                json.WriteString("source", replaced.Source.Value);
                json.WriteNodes("others", replaced.Others);
                break;
            default:
                throw new InvalidOperationException($"The event log cannot serialize the type {traceEvent.GetType().Name}.");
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

    public static void WriteKeys(this JsonLineWriter json, IEnumerable<Key> keys, string name = "keys")
    {
        json.WriteStartArray(name);
        foreach (var key in keys)
        {
            json.WriteStringValue(key.Text);
        }

        json.WriteEndArray();
    }
}
