using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Web.Api.Data;

/// <summary>
/// What a consistency checker needs to know about a response, whatever its status. The server sends it as JSON in a
/// response header if the request has the header too.
/// </summary>
/// <param name="Operation">The operation ID in the nodes' events, such as "A#17".</param>
/// <param name="Result">One of the constants of this type.</param>
internal sealed record OperationDetails(string Operation, string Coordinator, string Result)
{
    public const string Header = "X-Dynamo-Details";

    public const string Ok = "ok";
    public const string NothingToDelete = "nothing_to_delete";
    public const string Rejected = "rejected";
    public const string Failed = "failed";
    public const string Unknown = "unknown";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public string? Context { get; init; }

    /// <summary>The dot of the new version, if a write succeeded.</summary>
    public string? Written { get; init; }

    /// <summary>The dots of the live siblings, in the order of the body, if a read succeeded.</summary>
    public IReadOnlyList<string>? Values { get; init; }

    /// <summary>The dots of the deleted and expired siblings, if a read succeeded.</summary>
    public IReadOnlyList<string>? Tombstones { get; init; }

    public static void AddIfRequested(ApiRequestContext call, ClientResponse response)
    {
        if (call.Http.Request.Headers[Header] == "true")
        {
            call.Http.Response.Headers[Header] = JsonSerializer.Serialize(From(call, response), Json);
        }
    }

    /// <exception cref="JsonException">The text is not a value of the header.</exception>
    public static OperationDetails Parse(string header) =>
        JsonSerializer.Deserialize<OperationDetails>(header, Json) ?? throw new JsonException("The header is null.");

    private static OperationDetails From(ApiRequestContext call, ClientResponse response)
    {
        var reply = ClientReply.From(response, needsWriteContext: false);
        var result = reply switch
        {
            { Outcome: ClientOutcome.Done } => response is ClientResponse.NothingToDelete ? NothingToDelete : Ok,
            { Outcome: ClientOutcome.Unknown } => Unknown,
            _ => reply.IsRejection ? Rejected : Failed,
        };
        return new OperationDetails(reply.Operation.ToString(), reply.Coordinator.Value, result)
        {
            Context = response.GetContext()?.EncodeFor(call),
            Written = reply.Written?.ToString(),
            Values = ListDots(reply, isTombstone: false),
            Tombstones = ListDots(reply, isTombstone: true),
        };
    }

    private static string[]? ListDots(ClientReply reply, bool isTombstone) => reply.IsRead
        ? [.. reply.Siblings.Where(one => one.IsTombstone == isTombstone).Select(one => one.Dot.ToString())]
        : null;
}
