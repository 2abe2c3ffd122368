// A script of HTTP requests that can run against either a simulated or a real cluster.
using System.Text.Json;
using DynamoKv.Tests.Api;

namespace DynamoKv.Tests.Processes;

/// <summary>A cluster that a request script can run against. Nodes are addressed by index.</summary>
internal interface IScriptedCluster
{
    Task<BufferedResponse> SendAsync(int node, HttpMethod method, string path, HttpContent? content, (string Name, string Value)[] headers);
}

/// <summary>One request in a script.</summary>
/// <param name="Name">The name that later steps use to refer to this step's context.</param>
/// <param name="Request">The method and the path relative to the API root, such as "GET /data/cart".</param>
/// <param name="Body">
/// The request body, or null. "{ctx:name}" expands to the context returned by the named step.
/// </param>
internal sealed record ScriptStep(string Name, string Request, string? Body = null)
{
    /// <summary>The index of the node that receives the request.</summary>
    public int NodeIndex { get; init; }

    /// <summary>The number of times to send the request. Only the last response is recorded.</summary>
    public int RepeatCount { get; init; } = 1;

    /// <summary>
    /// An optional header in the form "name: value". Context placeholders are expanded as in the body.
    /// </summary>
    public string? Header { get; init; }

    public string MediaType { get; init; } = "application/json";
}

/// <summary>Runs the steps in order and records the client-visible outcome of each step.</summary>
internal sealed class RequestScript(IReadOnlyList<ScriptStep> steps)
{
    public async Task<IReadOnlyList<string>> RunAsync(IScriptedCluster cluster)
    {
        var contexts = new Dictionary<string, string>(StringComparer.Ordinal);
        var outcomes = new List<string>();
        foreach (var step in steps)
        {
            BufferedResponse? reply = null;
            for (var time = 0; time < step.RepeatCount; time++)
            {
                reply = await SendStepAsync(cluster, step, contexts);
            }

            if (reply!.Headers.TryGetValue("X-Dynamo-Context", out var context))
            {
                contexts[step.Name] = context;
            }

            outcomes.Add($"{step.Name}: {FormatOutcome(reply)}");
        }

        return outcomes;
    }

    private static async Task<BufferedResponse> SendStepAsync(IScriptedCluster cluster, ScriptStep step, Dictionary<string, string> contexts)
    {
        var (method, path) = step.Request.Split(' ', 2) is [var first, var second] ? (first, second) : throw new ArgumentException(step.Request);
        using var content = step.Body is null ? null : new StringContent(ExpandContexts(step.Body, contexts), Encoding.UTF8, step.MediaType);
        return await cluster.SendAsync(
            step.NodeIndex, new HttpMethod(method), path, content,
            step.Header?.Split(": ", 2) is [var name, var value] ? [(name, ExpandContexts(value, contexts))] : []);
    }

    private static string ExpandContexts(string text, Dictionary<string, string> contexts) =>
        contexts.Aggregate(text, (filled, context) => filled.Replace($"{{ctx:{context.Key}}}", context.Value, StringComparison.Ordinal));

    private static string FormatOutcome(BufferedResponse reply)
    {
        if (reply.MediaType == "application/x-ndjson")
        {
            return $"{reply.Status} " + string.Join(", ", reply.Text.TrimEnd().Split('\n').Select(line => JsonElement.Parse(line).GetProperty("status")));
        }

        if (reply.Body.Length == 0 || reply.MediaType is not { } type || !type.EndsWith("json", StringComparison.Ordinal))
        {
            return $"{reply.Status} {reply.MediaType} {reply.Text}".TrimEnd();
        }

        var fields = new[] { "error", "value", "encoding", "conflict", "message" }
            .Where(name => reply.Json.TryGetProperty(name, out _)).Select(name => $"{name}={reply[name]}");
        var siblings = reply.Json.TryGetProperty("siblings", out var all)
            ? "siblings=" + string.Join(',', all.EnumerateArray().Select(FormatSibling).Order(StringComparer.Ordinal)) : "";
        return string.Join(' ', (string[])[$"{reply.Status}", .. fields, siblings]).TrimEnd();
    }

    private static string FormatSibling(JsonElement sibling) =>
        $"{sibling.GetProperty("value")}/{sibling.GetProperty("content_type")}/{sibling.GetProperty("deleted")}";
}
