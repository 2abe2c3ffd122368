using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser.Lab;

/// <summary>Intercepts the WebSocket from the server to a page so that a test can delay its frames.</summary>
internal sealed class PausableWebSocketProxy
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    private readonly Lock _gate = new();
    private readonly Queue<IWebSocketFrame> _heldFrames = new();
    private IWebSocketRoute? _pageRoute;
    private bool _isHoldingFrames;
    private (string Word, TaskCompletionSource Came)? _trigger;

    /// <summary>The number of render batches currently held back.</summary>
    public int HeldRenderBatchCount
    {
        get
        {
            lock (_gate)
            {
                return _heldFrames.Count(frame => ContainsText(frame, "JS.RenderBatch"));
            }
        }
    }

    /// <summary>Intercepts the Blazor connection of the page's next navigation.</summary>
    public static async Task<PausableWebSocketProxy> AttachAsync(IPage page)
    {
        var proxy = new PausableWebSocketProxy();
        await page.RouteWebSocketAsync(new Regex("/_blazor"), route =>
        {
            proxy._pageRoute = route;
            route.ConnectToServer().OnMessage(proxy.HandleServerFrame);
        });
        return proxy;
    }

    public void Hold()
    {
        lock (_gate)
        {
            _isHoldingFrames = true;
        }
    }

    /// <summary>
    /// Holds back the next frame that contains the given text, and all later frames. Completes when that frame arrives.
    /// </summary>
    public Task HoldFromAsync(string text)
    {
        lock (_gate)
        {
            var arrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _trigger = (text, arrived);
            return arrived.Task.WaitAsync(WaitTimeout, TestContext.Current.CancellationToken);
        }
    }

    public void Release()
    {
        lock (_gate)
        {
            _isHoldingFrames = false;
            while (_heldFrames.TryDequeue(out var frame))
            {
                Send(frame);
            }
        }
    }

    private static bool ContainsText(IWebSocketFrame frame, string text) => Encoding.Latin1.GetString(frame.Binary ?? []).Contains(text, StringComparison.Ordinal);

    private void HandleServerFrame(IWebSocketFrame frame)
    {
        lock (_gate)
        {
            if (_trigger is { } trigger && ContainsText(frame, trigger.Word))
            {
                (_isHoldingFrames, _trigger) = (true, null);
                trigger.Came.SetResult();
            }

            if (_isHoldingFrames)
            {
                _heldFrames.Enqueue(frame);
            }
            else
            {
                Send(frame);
            }
        }
    }

    private void Send(IWebSocketFrame frame)
    {
        if (frame.Binary is { } bytes)
        {
            _pageRoute!.Send(bytes);
        }
        else
        {
            _pageRoute!.Send(frame.Text!);
        }
    }
}
