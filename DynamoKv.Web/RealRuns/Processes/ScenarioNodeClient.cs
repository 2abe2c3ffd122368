using System.Net.Sockets;
using System.Text.Json;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>
/// Sends the HTTP requests that control scenario nodes. Each method makes one attempt, and returns null on success and
/// the reason otherwise.
/// </summary>
internal sealed class ScenarioNodeClient(HttpMessageHandler handler) : IDisposable
{
    private readonly HttpClient _http = new(handler) { Timeout = TimeSpan.FromSeconds(20) };

    /// <summary>Succeeds once the node has opened its database, whether or not the node is a member.</summary>
    public Task<string?> CheckStartedAsync(Uri node, CancellationToken cancellationToken) =>
        SendAsync(new Uri(node, "/api/v1/info"), null, _ => null, cancellationToken);

    /// <summary>Succeeds once the node is a member, which includes a node that is still joining.</summary>
    public Task<string?> CheckReadyAsync(Uri node, CancellationToken cancellationToken) =>
        SendAsync(new Uri(node, "/health/ready"), null, _ => null, cancellationToken);

    /// <summary>Succeeds if the node is ready and sees all members as up.</summary>
    public async Task<string?> CheckSeesAllAsync(Uri node, int memberCount, CancellationToken cancellationToken)
    {
        string? DescribeMissingMembers(JsonElement answer) =>
            answer.GetProperty("alive_members").GetInt32() is var alive && alive < memberCount
                ? $"It sees {alive} of {memberCount} nodes as up. Check the scenario's network and gossip settings."
                : null;

        return await CheckReadyAsync(node, cancellationToken)
            ?? await SendAsync(new Uri(node, "/gossip/members"), null, DescribeMissingMembers, cancellationToken);
    }

    public Task<string?> JoinAsync(Uri member, RingMember joining, Uri address, CancellationToken cancellationToken)
    {
        var body = new Dictionary<string, object>
        {
            ["node_id"] = joining.Id.Value,
            ["address"] = address.GetLeftPart(UriPartial.Authority),
            ["tokens"] = joining.Tokens,
        };
        if (joining.Rack is { } rack)
        {
            body["rack"] = rack;
        }

        return ChangeMembershipAsync(member, "/gossip/join", body, cancellationToken);
    }

    /// <summary>Decommissions a member. As in a simulation, its data is given up if it is silent.</summary>
    public Task<string?> LeaveAsync(Uri member, NodeId leaving, CancellationToken cancellationToken) =>
        ChangeMembershipAsync(
            member, $"/gossip/leave?give_up={leaving}", new { node_id = leaving.Value }, cancellationToken);

    public void Dispose() => _http.Dispose();

    // A change that another one blocks stays staged, where it would block every later attempt or be committed with it.
    private async Task<string?> ChangeMembershipAsync(
        Uri member, string path, object body, CancellationToken cancellationToken)
    {
        var problem = await SendAsync(new Uri(member, path), body, _ => null, cancellationToken);
        if (problem is not null)
        {
            await SendAsync(new Uri(member, "/api/v1/cluster/clear"), new { }, _ => null, cancellationToken);
        }

        return problem;
    }

    private async Task<string?> SendAsync(
        Uri address, object? body, Func<JsonElement, string?> findProblem, CancellationToken cancellationToken)
    {
        try
        {
            using var response = body is null
                ? await _http.GetAsync(address, cancellationToken)
                : await _http.PostAsJsonAsync(address, body, cancellationToken);
            using var answer = JsonDocument.Parse(await response.Content.ReadAsByteArrayAsync(cancellationToken));
            return response.IsSuccessStatusCode
                ? findProblem(answer.RootElement)
                : answer.RootElement.GetProperty("error").GetString() ?? "";
        }
        catch (Exception error) when (error is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return $"The program on port {address.Port} is not a DynamoKv node.";
        }
        catch (Exception error) when (error is HttpRequestException or SocketException
            || (error is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return $"There was no response on port {address.Port}. The machine may be overloaded.";
        }
    }
}
