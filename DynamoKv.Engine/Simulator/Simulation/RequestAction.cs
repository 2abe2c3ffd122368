namespace DynamoKv.Engine.Simulation;

/// <summary>Submits a client request to a node.</summary>
/// <param name="Via">The entry node, which must be up. The operation ID is derived from this node.</param>
/// <param name="Client">The client name, or null to omit client events from the log.</param>
public sealed record RequestAction(NodeId Via, ClientRequest Request, string? Client = null) : ScenarioAction
{
    /// <inheritdoc/>
    public override string ToScenarioLine()
    {
        var key = $"key: {ScenarioValueFormatter.FormatString(Request.Key.Text)}";
        var via = $"via: {ScenarioValueFormatter.FormatString(Via.Value)}";
        string[] clientField = Client is null ? [] : [$"client: {ScenarioValueFormatter.FormatString(Client)}"];
        List<string> fields = [key, .. FormatRequestFields(), via, .. clientField, .. FormatOptionFields(Request.Options)];
        return $"{OperationKeyword}: {{ {string.Join(", ", fields)} }}";
    }

    private string OperationKeyword => Request.Kind switch
    {
        OperationKind.Get => "get",
        OperationKind.Put => "put",
        OperationKind.Delete => "delete",
        _ => throw new InvalidOperationException($"The scenario format has no keyword for the operation '{Request.Kind}'."),
    };

    private IEnumerable<string> FormatRequestFields() => Request switch
    {
        ClientRequest.Put { OnlyIfAbsent: true } put => [.. FormatContentFields(put.Content), "only_if_absent: true"],
        ClientRequest.Put put => [.. FormatContentFields(put.Content), .. FormatContextFields(put.Context)],
        ClientRequest.Delete delete =>
            [.. FormatMetadataFields(delete.Metadata), .. FormatContextFields(delete.Context)],
        _ => [],
    };

    internal static IEnumerable<string> FormatContentFields(WriteContent content)
    {
        yield return TryDecodeUtf8(content.Value.Span, out var text)
            ? $"value: {ScenarioValueFormatter.FormatString(text)}"
            : $"value_base64: {Convert.ToBase64String(content.Value.Span)}";
        if (content.ContentType != WriteContent.TextContentType)
        {
            yield return $"content_type: {ScenarioValueFormatter.FormatString(content.ContentType)}";
        }

        foreach (var field in FormatMetadataFields(content.Metadata))
        {
            yield return field;
        }

        if (content.TimeToLive is { } ttl)
        {
            yield return $"ttl: {ScenarioValueFormatter.FormatDuration(ttl)}";
        }
    }

    private static string[] FormatMetadataFields(string metadata) =>
        metadata.Length == 0 ? [] : [$"metadata: {ScenarioValueFormatter.FormatString(metadata)}"];

    private static IEnumerable<string> FormatContextFields(CausalContext? context)
    {
        if (context is not null)
        {
            yield return $"context: {ScenarioValueFormatter.FormatString(context.Encode())}";
        }
    }

    internal static IEnumerable<string> FormatOptionFields(RequestOptions options)
    {
        if (options.Replicas is { } replicas)
        {
            yield return $"n: {ScenarioValueFormatter.FormatNumber(replicas)}";
        }

        if (options.Read is { } read)
        {
            yield return $"r: {ScenarioValueFormatter.FormatNumber(read)}";
        }

        if (options.Write is { } write)
        {
            yield return $"w: {ScenarioValueFormatter.FormatNumber(write)}";
        }

        if (options.PrimariesRead is { } primariesRead)
        {
            yield return $"pr: {ScenarioValueFormatter.FormatNumber(primariesRead)}";
        }

        if (options.PrimariesWrite is { } primariesWrite)
        {
            yield return $"pw: {ScenarioValueFormatter.FormatNumber(primariesWrite)}";
        }

        if (options.Timeout is { } timeout)
        {
            yield return $"timeout: {ScenarioValueFormatter.FormatDuration(timeout)}";
        }

        if (options.IsSloppy is { } isSloppy)
        {
            yield return isSloppy ? "sloppy: true" : "sloppy: false";
        }

        if (!options.NotFoundCounts)
        {
            yield return "notfound_ok: false";
        }

        if (options.IsBasicQuorum)
        {
            yield return "basic_quorum: true";
        }

        if (options.OnlyIfUnchanged)
        {
            yield return "only_if_unchanged: true";
        }
    }

    private static bool TryDecodeUtf8(ReadOnlySpan<byte> bytes, out string text)
    {
        try
        {
            text = StrictUtf8.GetString(bytes);
            return true;
        }
        catch (DecoderFallbackException)
        {
            text = "";
            return false;
        }
    }

    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);
}
