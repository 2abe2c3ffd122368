using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Player.Workspace;

namespace DynamoKv.Web.UI.Home;

/// <summary>Sends the tour's requests and faults to the displayed run, and waits for their effects.</summary>
/// <param name="onRequestStarted">Receives the ID of each request before the request has any effect.</param>
internal sealed class TourDriver(
    RunWorkspace workspace, TourSlowMotion slowMotion, TimeProvider time, Action<OperationId> onRequestStarted)
{
    /// <summary>How far the browser's animation lags behind the simulation.</summary>
    private static readonly TimeSpan DrawDelay = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan ReadingTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxFallbackTime = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan MaxRecoveryTime = TimeSpan.FromSeconds(15);

    /// <summary>Long enough to try several unreachable fallback nodes during a partition.</summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(5);

    private TourCluster Head => TourCluster.AtHead(workspace.Run.Session);

    /// <summary>Writes a value, and waits until a fallback node has a copy for a replica out of reach.</summary>
    public async Task<ClientResponse> PutAsync(NodeId? entry, string value, CausalContext? context, int required)
    {
        var options = new RequestOptions(Write: required, Timeout: WriteTimeout);
        var response = await SendAsync(entry, new ClientRequest.Put(
            default, TourCluster.Key, options, WriteContent.Text(value), context, OnlyIfAbsent: false));
        if (entry is { } node)
        {
            await WaitUntilAsync(() => !Head.AwaitsCopy(node), MaxFallbackTime);
        }

        return response;
    }

    /// <summary>Reads strictly, because a fallback node without data could outrun a replica.</summary>
    public async Task<ClientResponse> GetAsync()
    {
        await WaitForReconnectionAsync();
        var options = RequestOptions.None with { IsSloppy = false };
        return await SendAsync(Head.Entry, new ClientRequest.Get(default, TourCluster.Key, options));
    }

    public Task DeleteAsync() => SendAsync(Head.Entry, new ClientRequest.Delete(
        default, TourCluster.Key, RequestOptions.None, Head.GetContext(Head.Replicas)));

    public async Task ApplyAsync(ImmutableArray<ScenarioAction> actions)
    {
        ResumeAtLatestEvent();
        if (!actions.IsEmpty)
        {
            workspace.Faults.ApplyAll(actions);
            await WaitAsync(DrawDelay);
        }
    }

    /// <summary>Leaves the outdated values on screen for a moment, and then shows the handoff of the copies.</summary>
    public async Task HandOverCopiesAsync()
    {
        if (Head.CreateHandoffs().IsEmpty)
        {
            return;
        }

        await WaitAsync(ReadingTime);
        await slowMotion.RunAsync(async () =>
        {
            // A node would deliver its copies automatically, but its next attempt can be most of a minute of playback away.
            await ApplyAsync(workspace.Permissions.CanSendCommands ? Head.CreateHandoffs() : []);
            return await WaitUntilAsync(() => Head.CreateHandoffs().IsEmpty, MaxRecoveryTime);
        });
    }

    public Task WaitForReconnectionAsync() => WaitUntilAsync(() => Head.HasReconnected, MaxRecoveryTime);

    private Task<ClientResponse> SendAsync(NodeId? entry, ClientRequest request)
    {
        ResumeAtLatestEvent();
        return slowMotion.RunAsync(async () =>
        {
            var response = await workspace.Requests.SubmitUnrestrictedAsync(entry, request, onRequestStarted);
            await WaitAsync(DrawDelay);
            return response;
        });
    }

    /// <summary>Returns false if the condition is still not met at the time limit.</summary>
    private async Task<bool> WaitUntilAsync(Func<bool> condition, TimeSpan limit)
    {
        ResumeAtLatestEvent();
        var start = time.GetTimestamp();
        while (!condition())
        {
            if (time.GetElapsedTime(start) >= limit)
            {
                return false;
            }

            await WaitAsync(DrawDelay);
        }

        return true;
    }

    /// <summary>Acting on an earlier event would fork the run.</summary>
    private void ResumeAtLatestEvent()
    {
        if (workspace.Run.State is not { IsPlaying: true, IsAtHead: true })
        {
            workspace.Playback.JumpToLatest();
        }
    }

    private Task WaitAsync(TimeSpan duration) => Task.Delay(duration, time, workspace.Tasks.PageClosedToken);
}
