// Tests that in-flight clicks are not lost when a page re-renders.
using System.Security.Claims;
using DynamoKv.Web.Hosting.Blazor;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.SignalR;

namespace DynamoKv.Tests.Hosting.Blazor;

public sealed class RenderAckOrderingFilterTests
{
    private readonly RenderAckOrderingFilter _filter = new();
    private readonly FakeCallerContext _caller = new();
    private readonly ManualSynchronizationContext _circuitContext = new();
    private readonly List<string> _calls = [];

    [Fact]
    public async Task Render_acknowledgement_waits_for_earlier_event_handlers()
    {
        await InvokeHubAsync("StartCircuit", ConnectAsync);
        var click = InvokeHubAsync("BeginInvokeDotNetFromJS");
        _circuitContext.Post(_ => _calls.Add("the handler of the click"), null);
        var renderAck = InvokeHubAsync("OnRenderCompleted");

        Assert.True(click.IsCompletedSuccessfully);
        Assert.False(renderAck.IsCompleted);
        _circuitContext.RunPending();
        await renderAck;

        Assert.Equal(["StartCircuit", "BeginInvokeDotNetFromJS", "the handler of the click", "OnRenderCompleted"], _calls);
    }

    [Fact]
    public async Task Render_acknowledgement_is_not_delayed_without_an_active_circuit()
    {
        await InvokeHubAsync("StartCircuit", () => Task.CompletedTask);
        await InvokeHubAsync("OnRenderCompleted");

        Assert.Equal(["StartCircuit", "OnRenderCompleted"], _calls);
    }

    // Signals the connection from within the circuit's synchronization context, as Blazor does.
    private async Task ConnectAsync()
    {
        var before = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(_circuitContext);
        var up = _filter.OnConnectionUpAsync(null!, TestContext.Current.CancellationToken);
        SynchronizationContext.SetSynchronizationContext(before);
        await up;
    }

    private async Task InvokeHubAsync(string method, Func<Task>? handler = null) => await _filter.InvokeMethodAsync(
        new HubInvocationContext(_caller, new EmptyServiceProvider(), new FakeComponentHub(), typeof(FakeComponentHub).GetMethod(method)!, []),
        async call =>
        {
            _calls.Add(call.HubMethodName);
            await (handler?.Invoke() ?? Task.CompletedTask);
            return null;
        });

    /// <summary>A fake hub whose method names match the Blazor methods that a browser calls.</summary>
    private sealed class FakeComponentHub : Hub
    {
        public static void StartCircuit()
        {
        }

        public static void BeginInvokeDotNetFromJS()
        {
        }

        public static void OnRenderCompleted()
        {
        }
    }

    /// <summary>A synchronization context that runs posted callbacks only when the test requests it.</summary>
    private sealed class ManualSynchronizationContext : SynchronizationContext
    {
        private readonly Queue<(SendOrPostCallback Act, object? State)> _pending = new();

        public void RunPending()
        {
            while (_pending.TryDequeue(out var next))
            {
                next.Act(next.State);
            }
        }

        public override void Post(SendOrPostCallback d, object? state) => _pending.Enqueue((d, state));
    }

    private sealed class EmptyServiceProvider : IServiceProvider
    {
        public object? GetService(Type serviceType) => null;
    }

    private sealed class FakeCallerContext : HubCallerContext
    {
        public override string ConnectionId => "line-1";

        public override string? UserIdentifier => null;

        public override ClaimsPrincipal? User => null;

        public override IDictionary<object, object?> Items { get; } = new Dictionary<object, object?>();

        public override IFeatureCollection Features { get; } = new FeatureCollection();

        public override CancellationToken ConnectionAborted => CancellationToken.None;

        public override void Abort() => throw new NotSupportedException("These tests do not abort the connection.");
    }
}
