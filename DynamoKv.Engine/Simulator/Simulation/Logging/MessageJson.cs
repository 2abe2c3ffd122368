namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes messages between nodes as canonical JSON.</summary>
internal static class MessageJson
{
    public static JsonLineWriter Write(JsonLineWriter json, Message message)
    {
        json.WriteString("type", message.GetType().Name);
        switch (message)
        {
            case Message.ForwardedRequest forwarded:
                RequestJson.Write(json, forwarded.Request);
                break;
            case Message.ForwardedResponse forwarded:
                ResponseJson.Write(json, forwarded.Response);
                break;
            case Message.ReplicaPut put:
                json.WriteOperation(put.Operation, put.Key);
                if (put.IntendedFor is { } target)
                {
                    json.WriteString("intendedFor", target.Value);
                }

                json.WriteFlagIfSet("mayBuffer", !put.IsDurable);
                json.WriteVersions(put.Versions);
                break;
            case Message.ReplicaGet get:
                json.WriteOperation(get.Operation, get.Key);
                break;
            case Message.ReplicaGetAnswered answered:
                json.WriteOperation(answered.Operation);
                json.WriteVersions(answered.Versions);
                break;
            case Message.ReadRepair repair:
                json.WriteOperation(repair.Operation, repair.Key);
                if (repair.IntendedFor is { } hintTarget)
                {
                    json.WriteString("intendedFor", hintTarget.Value);
                }

                json.WriteVersions(repair.Versions);
                break;
            case Message.ReplicaPutRefused refused:
                json.WriteOperation(refused.Operation);
                json.WriteString("reason", refused.Reason.ToString());
                break;
            case Message.ReplicaGetRefused refused:
                json.WriteOperation(refused.Operation);
                json.WriteString("reason", refused.Reason.ToString());
                break;
            case Message.ReplicaPutAcknowledged or Message.ReplicaGetMatched or Message.ReadRepairAcknowledged:
                json.WriteOperation(message.About!.Value);
                break;
            case Message.Ping or Message.Pong:
                break;
            default:
                WriteSubsystemMessage(json, message);
                break;
        }

        return json;
    }

    private static void WriteSubsystemMessage(JsonLineWriter json, Message message)
    {
        switch (message)
        {
            case Message.ForwardedBatch batch:
                json.WriteOperation(batch.Operation);
                json.WriteKeys(batch.Requests.Select(request => request.Key));
                break;
            case Message.BulkPut bulk:
                json.WriteOperation(bulk.Operation);
                if (bulk.IntendedFor is { } intended)
                {
                    json.WriteString("intendedFor", intended.Value);
                }

                json.WriteKeys(bulk.Rows.Select(row => row.Key));
                break;
            case Message.BulkPutAnswered answered:
                json.WriteOperation(answered.Operation);
                json.WriteNumber("refused", answered.Refused.Length);
                break;
            case Message.OfHandoff handoff:
                HandoffJson.Write(json, handoff);
                break;
            case Message.OfAntiEntropy antiEntropy:
                AntiEntropyJson.Write(json, antiEntropy);
                break;
            case Message.OfMembership membership:
                MembershipJson.Write(json, membership);
                break;
            case Message.OfTransfer transfer:
                TransferJson.Write(json, transfer);
                break;
            case Message.OfReaping reaping:
                ReapingJson.Write(json, reaping);
                break;
            default:
                throw new InvalidOperationException($"The event log cannot serialize the type {message.GetType().Name}.");
        }
    }
}
