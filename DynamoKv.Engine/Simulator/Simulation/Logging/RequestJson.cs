using System.IO.Hashing;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes client requests as canonical JSON, representing each value by its size and digest.</summary>
internal static class RequestJson
{
    public static JsonLineWriter Write(JsonLineWriter json, ClientRequest request)
    {
        json.WriteOperation(request.Operation, request.Key);
        json.WriteString("kind", request.Kind.ToString());
        switch (request)
        {
            case ClientRequest.Put put:
                WriteContent(json, put.Content);
                WriteContext(json, put.Context);
                json.WriteBoolean("onlyIfAbsent", put.OnlyIfAbsent);
                break;
            case ClientRequest.Delete delete:
                WriteContext(json, delete.Context);
                break;
            default:
                break;
        }

        WriteOptions(json, request.Options);
        return json;
    }

    private static void WriteContent(JsonLineWriter json, WriteContent content)
    {
        json.WriteString("contentType", content.ContentType);
        json.WriteNumber("bytes", content.Value.Length);
        if (content.Metadata.Length > 0)
        {
            json.WriteNumber("metadataChars", content.Metadata.Length);
        }

        if (content.TimeToLive is { } ttl)
        {
            json.WriteString("timeToLive", ScenarioValueFormatter.FormatDuration(ttl));
        }

        json.WriteString("digest", XxHash64.HashToUInt64(content.Value.Span).ToString("x16", CultureInfo.InvariantCulture));
    }

    private static void WriteContext(JsonLineWriter json, CausalContext? context)
    {
        if (context is not null)
        {
            json.WriteContext(context);
        }
    }

    private static void WriteOptions(JsonLineWriter json, RequestOptions options)
    {
        json.WriteNumberIfNotNull("n", options.Replicas);
        json.WriteNumberIfNotNull("r", options.Read);
        json.WriteNumberIfNotNull("w", options.Write);
        json.WriteNumberIfNotNull("pr", options.PrimariesRead);
        json.WriteNumberIfNotNull("pw", options.PrimariesWrite);
        if (options.IsSloppy is { } isSloppy)
        {
            json.WriteBoolean("sloppy", isSloppy);
        }

        if (options.Timeout is { } timeout)
        {
            json.WriteString("timeout", ScenarioValueFormatter.FormatDuration(timeout));
        }

        if (!options.NotFoundCounts)
        {
            json.WriteBoolean("notFoundCounts", false);
        }

        if (options.IsBasicQuorum)
        {
            json.WriteBoolean("basicQuorum", true);
        }

        if (options.OnlyIfUnchanged)
        {
            json.WriteBoolean("onlyIfUnchanged", true);
        }
    }
}
