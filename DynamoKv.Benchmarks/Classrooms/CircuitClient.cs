using System.Buffers;
using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.JSInterop;

namespace DynamoKv.Benchmarks.Classrooms;

/// <summary>
/// A headless Blazor Server client. Opens a page as blazor.web.js does, acknowledges render batches, and responds to
/// JavaScript interop calls with stub values.
/// </summary>
/// <param name="server">The server URL, without a trailing slash.</param>
/// <param name="localStorage">The contents of the simulated local storage.</param>
/// <param name="onRenderBatch">Called for each render batch.</param>
internal sealed partial class CircuitClient(string server, IReadOnlyDictionary<string, string> localStorage, Action<byte[]> onRenderBatch) : IDisposable
{
    private const string RecordSeparator = "\u001e";
    private const int FrameBytes = 16 * 1024;

    private readonly ClientWebSocket _socket = new();
    private readonly SemaphoreSlim _sendLock = new(1);
    private readonly ArrayBufferWriter<byte> _frame = new();
    private readonly ConcurrentDictionary<string, TaskCompletionSource<bool>> _calls = new(StringComparer.Ordinal);
    private int _callCount;

    /// <summary>The server's ID for the circuit, or null until the circuit has started.</summary>
    public string? Id { get; private set; }

    /// <summary>True to offer WebSocket compression, as a browser does.</summary>
    public bool IsCompressed { get; init; }

    /// <summary>Returns the JSON result of an interop call, or null for the stub value.</summary>
    public Func<CircuitClient, InteropCall, CancellationToken, Task<string?>>? RunScript { get; init; }

    /// <summary>Opens a page and keeps its circuit connected until the operation is canceled.</summary>
    public async Task RunAsync(HttpClient http, string path, CancellationToken cancellation) =>
        await RunAsync(http, path, await http.GetStringAsync(server + path, cancellation), cancellation);

    /// <summary>Connects the circuit of a page whose HTML is already loaded.</summary>
    public async Task RunAsync(HttpClient http, string path, string html, CancellationToken cancellation)
    {
        _socket.Options.DangerousDeflateOptions = IsCompressed ? new WebSocketDeflateOptions() : null;
        var markers = ComponentMarkerRegex().Matches(html).Select(match => JsonNode.Parse(match.Groups[1].Value)!).Where(marker => marker["type"] is not null).ToArray();
        using var negotiated = await http.PostAsync($"{server}/_blazor/negotiate?negotiateVersion=1", null, cancellation);
        negotiated.EnsureSuccessStatusCode();
        var token = JsonNode.Parse(await negotiated.Content.ReadAsStringAsync(cancellation))!["connectionToken"]!.GetValue<string>();
        await _socket.ConnectAsync(new Uri($"{server.Replace("http", "ws", StringComparison.Ordinal)}/_blazor?id={Uri.EscapeDataString(token)}"), cancellation);
        await SendAsync(Encoding.UTF8.GetBytes("{\"protocol\":\"blazorpack\",\"version\":1}" + RecordSeparator), cancellation);
        var receiving = ReceiveAsync(cancellation);
        await SendAsync(BlazorPackCodec.EncodeInvocation("0", "StartCircuit", server + "/", server + path, "[]", ""), cancellation);
        var operations = new JsonArray([.. markers.Select((marker, index) => (JsonNode)CreateAddComponentOperation(marker, index + 1))]);
        await SendAsync(
            BlazorPackCodec.EncodeInvocation(
                null, "UpdateRootComponents",
                new JsonObject { ["batchId"] = 1, ["operations"] = operations }.ToJsonString(), ""),
            cancellation);
        await receiving;
    }

    /// <summary>Calls a method of a server object. The inner task reports whether the method succeeded.</summary>
    /// <param name="getArguments">
    /// Returns a JSON array. No batch is acknowledged between this call and the send, so an event handler that it
    /// names is still valid on the server.
    /// </param>
    public async Task<Task<bool>> CallAsync(
        long target, string method, Func<string> getArguments, CancellationToken cancellation)
    {
        var id = Interlocked.Increment(ref _callCount).ToString(CultureInfo.InvariantCulture);
        var result = _calls[id] = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        await SendAsync(
            () => BlazorPackCodec.EncodeInvocation(
                null, "BeginInvokeDotNetFromJS", id, null, method, target, getArguments()),
            cancellation);
        return result.Task;
    }

    public void Dispose()
    {
        _socket.Dispose();
        _sendLock.Dispose();
    }

    private async Task ReceiveAsync(CancellationToken cancellation)
    {
        var isHandshakeComplete = false;
        while (true)
        {
            var frame = await ReceiveFrameAsync(cancellation);
            if (!isHandshakeComplete)
            {
                isHandshakeComplete = true;
                frame = frame[(Array.IndexOf(frame, (byte)RecordSeparator[0]) + 1)..];
            }

            foreach (var message in BlazorPackCodec.DecodeMessages(frame))
            {
                await HandleMessageAsync(message, cancellation);
            }
        }
    }

    private Task HandleMessageAsync(object?[] message, CancellationToken cancellation) => message switch
    {
        [1L, _, _, "JS.RenderBatch", object?[] and [long batch, byte[] bytes, ..], ..] => AcknowledgeAsync(batch, bytes, cancellation),
        [1L, _, _, "JS.BeginInvokeJS", object?[] call, ..] => RespondAsync(InteropCall.Parse(call), cancellation),
        [1L, _, _, "JS.EndInvokeDotNet", object?[] and [string id, bool succeeded, ..], ..] => EndCall(id, succeeded),
        [3L, _, "0", 3L, string id, ..] => Task.FromResult(Id = id),
        [1L, _, _, "JS.Error", object?[] and [string error, ..], ..] => throw new InvalidOperationException(error),
        [3L, _, _, 1L, string error, ..] => throw new InvalidOperationException(error),
        [7L, ..] => throw new InvalidOperationException($"The server closed the circuit: {message[^1]}"),
        [6L, ..] => SendAsync(BlazorPackCodec.PingMessage, cancellation),
        _ => Task.CompletedTask,
    };

    private Task AcknowledgeAsync(long batch, byte[] bytes, CancellationToken cancellation)
    {
        onRenderBatch(bytes);
        return SendAsync(BlazorPackCodec.EncodeInvocation(null, "OnRenderCompleted", batch, null), cancellation);
    }

    private Task EndCall(string id, bool succeeded)
    {
        if (_calls.TryRemove(id, out var result))
        {
            result.SetResult(succeeded);
        }

        return Task.CompletedTask;
    }

    private async Task RespondAsync(InteropCall call, CancellationToken cancellation)
    {
        var result = (RunScript is null ? null : await RunScript(this, call, cancellation)) ?? BuildStubResult(call);
        if (call.Handle != 0)
        {
            var response = $"[{call.Handle},true,{result}]";
            await SendAsync(
                BlazorPackCodec.EncodeInvocation(null, "EndInvokeJSFromDotNet", call.Handle, true, response),
                cancellation);
        }
    }

    private static JsonObject CreateAddComponentOperation(JsonNode marker, int number) => new()
    {
        ["type"] = "add",
        ["ssrComponentId"] = number,
        ["marker"] = marker.DeepClone(),
    };

    /// <summary>
    /// Builds the stub result of an interop call: an object reference for a module or object, the stored text for a
    /// storage read, false for the dark mode query, and null otherwise.
    /// </summary>
    private string BuildStubResult(InteropCall call) =>
        call.Result == JSCallResultType.JSObjectReference ? "{\"__jsObjectId\":1}"
        : call.Function == "read" ? JsonSerializer.Serialize(localStorage.GetValueOrDefault(call.GetText(0) ?? ""))
        : call.Function.Contains("dark", StringComparison.OrdinalIgnoreCase) ? "false"
        : "null";

    private async Task<byte[]> ReceiveFrameAsync(CancellationToken cancellation)
    {
        _frame.ResetWrittenCount();
        while (true)
        {
            var received = await _socket.ReceiveAsync(_frame.GetMemory(FrameBytes), cancellation);
            if (received.MessageType == WebSocketMessageType.Close)
            {
                throw new InvalidOperationException($"The server closed the connection: {_socket.CloseStatusDescription}");
            }

            _frame.Advance(received.Count);
            if (received.EndOfMessage)
            {
                return _frame.WrittenSpan.ToArray();
            }
        }
    }

    private Task SendAsync(byte[] bytes, CancellationToken cancellation) => SendAsync(() => bytes, cancellation);

    private async Task SendAsync(Func<byte[]> encode, CancellationToken cancellation)
    {
        await _sendLock.WaitAsync(cancellation);
        try
        {
            await _socket.SendAsync(encode().AsMemory(), WebSocketMessageType.Binary, endOfMessage: true, cancellation);
        }
        finally
        {
            _sendLock.Release();
        }
    }

    [GeneratedRegex("<!--Blazor:(\\{.*?\\})-->")]
    private static partial Regex ComponentMarkerRegex();
}
