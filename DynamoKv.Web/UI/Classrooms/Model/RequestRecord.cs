using System.Text.Json;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>The stored name of the client that sent a scripted request.</summary>
public sealed record RequestRecord(string Node, long Number, string Client)
{
    public static ImmutableList<RequestRecord> From(ImmutableDictionary<OperationId, string> clientNames) =>
        [.. clientNames.Select(pair => new RequestRecord(pair.Key.Entry.Value, pair.Key.Number, pair.Value))];

    /// <exception cref="JsonException">A record is corrupt.</exception>
    public static ImmutableDictionary<OperationId, string> ToClientNames(IEnumerable<RequestRecord> requests) =>
        ImmutableDictionary<OperationId, string>.Empty.SetItems(requests.Select(Read));

    private static KeyValuePair<OperationId, string> Read(RequestRecord? request) =>
        request is not null && NodeId.TryParse(request.Node, out var node)
            ? new(new OperationId(node, request.Number), request.Client)
            : throw new JsonException("A request has no valid node.");
}
