using System.Net.WebSockets;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Api.Events;

/// <summary>Accepts WebSocket connections on /ws, and returns 503 once the connection limit is reached.</summary>
internal sealed class WebSocketConnectionHandler(int maxConnections, IRunRegistry runs, TimeProvider time, IHostApplicationLifetime lifetime)
{
    // Other parameters are accepted, because WebSocket libraries add their own.
    private static readonly string[] UnsupportedFilters = ["run", "key", "prefix", "via", "cursor"];

    private int _connectionCount;

    public int ConnectionCount => Volatile.Read(ref _connectionCount);

    public async Task AcceptAsync(HttpContext http)
    {
        if (!http.WebSockets.IsWebSocketRequest)
        {
            throw ApiException.BadRequest("/ws accepts only WebSocket connections. Connect with a ws:// URL.");
        }

        if (Array.Find(UnsupportedFilters, http.Request.Query.ContainsKey) is { } filter)
        {
            throw ApiException.BadRequest(
                $"/ws does not support the query parameter '{filter}', because it always streams all events of the "
                + "main run. Remove the parameter, and filter the frames in the client or poll /api/v1/events.");
        }

        if (Interlocked.Increment(ref _connectionCount) > maxConnections)
        {
            Interlocked.Decrement(ref _connectionCount);
            throw new ApiException(StatusCodes.Status503ServiceUnavailable,
                $"The limit of {maxConnections} WebSocket clients has been reached. Try again later.");
        }

        try
        {
            using var socket = await http.WebSockets.AcceptWebSocketAsync();
            await ServeAsync(socket, http);
        }
        finally
        {
            Interlocked.Decrement(ref _connectionCount);
        }
    }

    private async Task ServeAsync(WebSocket socket, HttpContext http)
    {
        runs.Main.CatchUp();
        using var awake = runs.Main.KeepAwake();
        await new WebSocketFeed(socket, runs.Main, time).RunAsync(http.RequestAborted, lifetime.ApplicationStopping);
    }
}
