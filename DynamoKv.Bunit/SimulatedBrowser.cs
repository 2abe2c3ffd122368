using Bunit;
using Bunit.Rendering;
using DynamoKv.Engine.Testing;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Bunit;

/// <summary>One user's bUnit context, which renders in a simulated world and reports unhandled exceptions.</summary>
internal sealed class SimulatedBrowser(SimulatedWorld world, string name) : BunitContext
{
    private readonly BunitInternals _internals = BunitInternals.Current;
    private bool _isAttached, _isClosing;

    public override IRenderedComponent<TComponent> Render<TComponent>(RenderFragment renderFragment)
    {
        Attach();
        return base.Render<TComponent>(renderFragment);
    }

    public override IRenderedComponent<ContainerFragment> Render(RenderFragment renderFragment)
    {
        Attach();
        return base.Render(renderFragment);
    }

    /// <summary>Disposes of the components in simulated time, and of the services after the run.</summary>
    /// <remarks>Many services, such as MudBlazor's, use the thread pool when they are disposed of.</remarks>
    protected override async ValueTask DisposeAsyncCore()
    {
        if (!world.Run.Scheduler.IsInside)
        {
            await base.DisposeAsyncCore();
        }
        else if (!_isClosing)
        {
            _isClosing = true;
            if (_isAttached)
            {
                await ((IAsyncDisposable)Renderer).DisposeAsync();
                AfterWork();
                _internals.SetDisposed(Renderer, true);
            }
        }
    }

    // Creating the renderer freezes the services, so this waits for the first render.
    private void Attach()
    {
        if (!_isAttached)
        {
            _isAttached = true;
            _internals.SetDispatcher(Renderer, new SimulatedDispatcher(world.Run.Scheduler, BeforeWork, AfterWork));
        }
    }

    // bUnit marks its renderer as disposed before it dispatches the disposal, and would ignore its exceptions.
    private void BeforeWork()
    {
        if (_isClosing)
        {
            _internals.SetDisposed(Renderer, false);
        }
    }

    // The renderer forgets an unhandled exception at the next event, and its task would resume on the thread pool.
    private void AfterWork()
    {
        if (Renderer.UnhandledException is { IsCompletedSuccessfully: true, Result: var exception })
        {
            world.Run.Fail(new InvalidOperationException(
                $"A component in the browser of {name} threw {exception.GetType().Name}: {exception.Message}\n"
                + "This would end a real user's circuit. Catch the exception, or add an ErrorBoundary.",
                exception));
        }

        Array.ForEach(_internals.TakeDisposalTasks(Renderer), world.Run.Scheduler.AllowOnThreadPool);
        _internals.JavaScriptTimers.Stop(JSInterop);
        PageActivity.Of(world).Notify();
    }
}
