using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.SignalR;

namespace DynamoKv.Web.Hosting.Blazor;

/// <summary>
/// Delays a render acknowledgement until the browser events sent before it have been handled. Blazor discards replaced
/// event handlers as soon as the browser acknowledges a render batch. If the acknowledgement overtook queued clicks,
/// those clicks would find no handler and be lost.
/// </summary>
/// <remarks>
/// Without the filter, a busy server lost 28 of 68,700 clicks. Keeping handler IDs stable instead would require caching
/// every lambda in every loop. The browser cannot retry a click either, because its handler ID no longer exists.
/// </remarks>
public sealed class RenderAckOrderingFilter : CircuitHandler, IHubFilter
{
    // The only dependency on Blazor's internals. If a release renames this hub method, the filter silently stops working.
    private const string RenderCompletedMethod = "OnRenderCompleted";

    private static readonly AsyncLocal<ConnectionState?> CurrentConnection = new();

    /// <inheritdoc/>
    public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        if (CurrentConnection.Value is { } state)
        {
            state.Dispatcher = SynchronizationContext.Current;
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public async ValueTask<object?> InvokeMethodAsync(HubInvocationContext invocationContext, Func<HubInvocationContext, ValueTask<object?>> next)
    {
        var state = GetConnectionState(invocationContext.Context);
        if (state.Dispatcher is not { } dispatcher)
        {
            CurrentConnection.Value = state; // Any circuit that this call starts belongs to this connection.
        }
        else if (invocationContext.HubMethodName == RenderCompletedMethod)
        {
            await WaitForQueuedWorkAsync(dispatcher);
        }

        return await next(invocationContext);
    }

    private static ConnectionState GetConnectionState(HubCallerContext caller)
    {
        if (caller.Items.TryGetValue(typeof(RenderAckOrderingFilter), out var known) && known is ConnectionState state)
        {
            return state;
        }

        state = new ConnectionState();
        caller.Items[typeof(RenderAckOrderingFilter)] = state;
        return state;
    }

    private static Task WaitForQueuedWorkAsync(SynchronizationContext dispatcher)
    {
        var completion = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        dispatcher.Post(static completion => ((TaskCompletionSource)completion!).SetResult(), completion);
        return completion.Task;
    }

    /// <summary>Holds a connection's circuit dispatcher, which is null until the circuit starts.</summary>
    private sealed class ConnectionState
    {
        private volatile SynchronizationContext? _dispatcher;

        public SynchronizationContext? Dispatcher
        {
            get => _dispatcher;
            set => _dispatcher = value;
        }
    }
}
