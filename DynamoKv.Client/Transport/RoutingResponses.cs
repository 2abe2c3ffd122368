using System.Text.Json;
using DynamoKv.Client.Routing;

namespace DynamoKv.Client.Transport;

/// <summary>Reads the routing table, and the headers with which a node offers it.</summary>
internal static class RoutingResponses
{
    private const string NodeHeader = "X-Dynamo-Node";
    private const string VersionHeader = "X-Dynamo-Routing-Table";

    public static RoutingOffer? FindOffer(HttpExchange exchange) =>
        exchange.GetHeader(NodeHeader) is { } node && exchange.GetHeader(VersionHeader) is { } version
            ? new RoutingOffer(node, version)
            : null;

    /// <summary>Returns null unless the response is a complete table.</summary>
    public static ReplicaMap? ToMap(HttpExchange exchange)
    {
        if (exchange is not { Status: 200, Failure: null })
        {
            return null;
        }

        try
        {
            var table = JsonElement.Parse(exchange.Body);
            var ranges = ReadList(table.GetProperty("ranges"u8), static range =>
                (range.GetProperty("end"u8).GetUInt32(), ReadList(range.GetProperty("replicas"u8), ReadText)));
            return new ReplicaMap(ReadText(table.GetProperty("version"u8)), ranges);
        }
        catch (Exception error)
            when (error is JsonException or InvalidOperationException or KeyNotFoundException or FormatException)
        {
            return null;
        }
    }

    private static T[] ReadList<T>(JsonElement list, Func<JsonElement, T> read) => list.GetArrayLength() > 0
        ? [.. list.EnumerateArray().Select(read)]
        : throw new JsonException("A list is empty.");

    private static string ReadText(JsonElement text) => text.GetString() ?? throw new JsonException("A text is null.");
}
