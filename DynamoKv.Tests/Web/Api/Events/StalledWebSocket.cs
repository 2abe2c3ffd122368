using System.Net.WebSockets;

namespace DynamoKv.Tests.Api.Events;

/// <summary>A WebSocket whose peer never reads or sends anything.</summary>
internal sealed class StalledWebSocket : WebSocket
{
    private readonly TaskCompletionSource _firstSend = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private WebSocketState _state = WebSocketState.Open;

    /// <summary>Completes when the first send starts. The send itself never completes.</summary>
    public Task FirstSendStarted => _firstSend.Task;

    /// <summary>The status and reason with which the socket was closed.</summary>
    public (WebSocketCloseStatus? Status, string? Reason) CloseResult { get; private set; }

    public override WebSocketCloseStatus? CloseStatus => CloseResult.Status;

    public override string? CloseStatusDescription => CloseResult.Reason;

    public override WebSocketState State => _state;

    public override string? SubProtocol => null;

    public override void Abort() => _state = WebSocketState.Aborted;

    public override Task CloseAsync(WebSocketCloseStatus closeStatus, string? statusDescription, CancellationToken cancellationToken) =>
        CloseOutputAsync(closeStatus, statusDescription, cancellationToken);

    public override Task CloseOutputAsync(WebSocketCloseStatus closeStatus, string? statusDescription, CancellationToken cancellationToken)
    {
        (CloseResult, _state) = ((closeStatus, statusDescription), WebSocketState.CloseSent);
        return Task.CompletedTask;
    }

    public override void Dispose()
    {
    }

    public override async Task<WebSocketReceiveResult> ReceiveAsync(ArraySegment<byte> buffer, CancellationToken cancellationToken)
    {
        await WaitForeverAsync(cancellationToken);
        throw new OperationCanceledException(cancellationToken);
    }

    public override Task SendAsync(ArraySegment<byte> buffer, WebSocketMessageType messageType, bool endOfMessage, CancellationToken cancellationToken)
    {
        _firstSend.TrySetResult();
        return WaitForeverAsync(cancellationToken);
    }

    private static Task WaitForeverAsync(CancellationToken cancellation) =>
        new TaskCompletionSource().Task.WaitAsync(cancellation);
}
