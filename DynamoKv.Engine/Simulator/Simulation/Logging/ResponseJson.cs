namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes client responses as canonical JSON.</summary>
internal static class ResponseJson
{
    public static JsonLineWriter Write(JsonLineWriter json, ClientResponse response)
    {
        json.WriteOperation(response.Operation);
        json.WriteString("answer", response.GetType().Name);
        json.WriteString("coordinator", response.Coordinator.Value);
        json.WriteNodes("asked", response.Replicas.Asked);
        json.WriteNodes("succeeded", response.Replicas.Succeeded);
        json.WriteNodes("failed", response.Replicas.Failed);
        json.WriteNodes("silent", response.Replicas.Silent);
        json.WriteNumber("required", response.Replicas.Required);
        json.WriteFallbackNodes("hinted", response.Replicas.Hinted);
        return WriteOutcome(json, response);
    }

    private static JsonLineWriter WriteOutcome(JsonLineWriter json, ClientResponse response) => response switch
    {
        ClientResponse.Read read => json
            .WriteVersions(read.Versions)
            .WriteContext(read.Context)
            .WriteNodes("repaired", read.Repaired),
        ClientResponse.Written written => json
            .WriteDot("dot", written.Dot)
            .WriteVersions(written.Versions)
            .WriteContext(written.Context),
        ClientResponse.Deleted deleted => json
            .WriteDot("dot", deleted.Dot)
            .WriteVersions(deleted.Versions)
            .WriteContext(deleted.Context),
        ClientResponse.NothingToDelete nothing => json.WriteContext(nothing.Context),
        ClientResponse.AlreadyExists exists => json.WriteContext(exists.Context),
        ClientResponse.Changed changed => json.WriteContext(changed.Context),
        ClientResponse.TooManySiblings siblings => json
            .WriteNumber("siblings", siblings.Count)
            .WriteNumber("limit", siblings.Limit)
            .WriteContext(siblings.Context),
        ClientResponse.QuorumMissed missed => json
            .WriteString("kind", missed.Kind.ToString())
            .WriteBoolean("mayBeSeen", missed.MayBeSeen),
        ClientResponse.TimedOut timedOut => json
            .WriteString("kind", timedOut.Kind.ToString())
            .WriteString("waited", ScenarioValueFormatter.FormatDuration(timedOut.Waited)),
        ClientResponse.Refused refused => json.WriteString("reason", refused.Reason),
        ClientResponse.Overloaded overloaded => json.WriteNumber("limit", overloaded.Limit),
    };
}
