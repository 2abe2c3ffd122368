using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Hosting.Chaos;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>Calls the fault API of the nodes in a real run.</summary>
internal sealed class NodeFaultClient(HttpClient http)
{
    /// <summary>The client for nodes on loopback. It lives as long as the process.</summary>
    public static NodeFaultClient Shared { get; } =
        new(new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(30) });

    /// <exception cref="RealRunException">The node did not respond, or rejected the call.</exception>
    public async Task SendAsync(Uri address, FaultApiCall call, CancellationToken cancellationToken)
    {
        using var request = call.Fault is { } fault
            ? new HttpRequestMessage(HttpMethod.Post, new Uri(address, "/api/v1/faults"))
            {
                Content = new StringContent(CreateBody(call.Id, fault), Encoding.UTF8, "application/json"),
            }
            : new HttpRequestMessage(HttpMethod.Delete, new Uri(address, $"/api/v1/faults/{call.Id}"));
        try
        {
            using var response = await http.SendAsync(request, cancellationToken);
            if (!response.IsSuccessStatusCode)
            {
                var body = await response.Content.ReadAsStringAsync(cancellationToken);
                throw new RealRunException($"{DescribeFailure(call)} It returned {(int)response.StatusCode}: {body}");
            }
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new RealRunException(
                $"{DescribeFailure(call)} It did not respond ({error.Message}). If the machine is overloaded, stop "
                + "other programs or use fewer nodes.",
                error);
        }
    }

    private static string DescribeFailure(FaultApiCall call) => call.Fault is { } fault
        ? $"Node {call.Node} did not inject the fault '{fault.Fault}'."
        : $"Node {call.Node} did not heal a fault.";

    private static string CreateBody(string id, FaultAction fault)
    {
        var (kind, fields) = fault switch
        {
            PartitionAction partition =>
                ("partition", new JsonObject { ["groups"] = new JsonArray([.. partition.Groups.Select(ToJson)]) }),
            CutAction cut => ("cut", new JsonObject { ["from"] = cut.Sender.Value, ["to"] = ToJson(cut.Receivers) }),
            LinkAction link => ("link", new JsonObject
            {
                ["from"] = link.Sender?.Value,
                ["to"] = link.Receiver?.Value,
                ["delay"] = ToJson(link.Delay),
                ["loss"] = link.Loss,
                ["duplicate"] = link.Duplicate,
            }),
            ClockAction clock => ("clock", new JsonObject
            {
                ["node"] = clock.Node.Value,
                ["offset"] = ScenarioValueFormatter.FormatDuration(clock.Offset),
                ["drift_ppm"] = clock.DriftPpm,
            }),
            FullDiskAction full => ("disk", new JsonObject { ["node"] = full.Node.Value, ["full"] = true }),
            SlowDiskAction slow =>
                ("disk", new JsonObject { ["node"] = slow.Node.Value, ["slow"] = ToJson(slow.Delay) }),
            _ => throw new InvalidOperationException($"A real node cannot inject a {fault.GetType().Name}."),
        };

        // The driver heals every fault itself, so that it knows when the fault ended.
        var expiry = ScenarioValueFormatter.FormatDuration(NodeFaultRegistry.MaxDuration);
        return new JsonObject { ["id"] = id, ["for"] = expiry, [kind] = fields }.ToJsonString();
    }

    private static JsonArray ToJson(ImmutableArray<NodeId> nodes) => new([.. nodes.Select(node => node.Value)]);

    private static JsonNode ToJson(Latency delay) =>
        ToJson(((TextNode.Sequence)YamlText.Parse($"[{delay.ToScenarioText()}]")).Items[0]);

    private static JsonNode ToJson(TextNode text) => text switch
    {
        TextNode.Mapping mapping => new JsonObject(mapping.Entries.Select(
            entry => KeyValuePair.Create<string, JsonNode?>(entry.Name.Value, ToJson(entry.Value)))),
        TextNode.Sequence list => new JsonArray([.. list.Items.Select(ToJson)]),
        _ => JsonValue.Create(((TextNode.Scalar)text).Value),
    };
}
