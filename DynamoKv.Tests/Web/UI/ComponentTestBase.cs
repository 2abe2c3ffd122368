using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.UI.Views;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Animation;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI;

/// <summary>
/// A base class for bUnit tests. A test either calls <see cref="StartCluster"/> or uses the main run, which has a
/// workload and has already run for a few seconds. See docs/build/component-tests.md.
/// </summary>
[Trait("Kind", "Component")]
public abstract class ComponentTestBase(bool usesCarts = false) : IAsyncLifetime
{
    internal SessionTestHarness Harness { get; } = new(usesCarts: usesCarts);

    private protected BunitContext BunitContext { get; } = new();

    private protected FakeVisitor Visitor { get; } = new();

    private protected RunViewer Viewer { get; private set; } = null!;

    private protected ClusterSnapshot Snapshot => Viewer.State.Snapshot;

    public virtual ValueTask InitializeAsync()
    {
        BunitContext.JSInterop.Mode = JSRuntimeMode.Loose;
        BunitContext.Services.AddPageServices().FailOnBoundaryErrors();
        BunitContext.Services.AddSingleton<IVisitorAccessor>(Visitor);
        BunitContext.Services.AddSingleton<IRunRegistry>(Harness.Runs);
        BunitContext.Services.AddSingleton<TimeProvider>(Harness.Time);
        Viewer = new RunViewer(Harness.Main, Harness.Time);
        AdvanceTicks(usesCarts ? 0 : 40);
        return ValueTask.CompletedTask;
    }

    public virtual async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        Viewer.Dispose();
        await BunitContext.DisposeAsync();
        Harness.Dispose();
    }

    /// <summary>Starts an empty cluster without a workload. Its nodes are named A, B, C and so on.</summary>
    private protected SimulatedCluster StartCluster(int nodes, bool sloppy = true) => new(Harness.Runs, nodes, sloppy);

    /// <summary>Renders a view of the Lab at the cluster's latest event, with a key selected.</summary>
    private protected IRenderedComponent<TView> RenderView<TView>(SimulatedCluster cluster, string key)
        where TView : IComponent
    {
        using var viewer = new RunViewer(cluster.Session, Harness.Time, startAt: long.MaxValue);
        var selection = new Selection { Key = Key.Of(key) };
        var context = new ViewContext(cluster.Session, viewer.State, selection, new RecordingViewHost());
        return BunitContext.Render<TView>(with => Assert.True(
            with.TryAdd(nameof(RingView.Context), context), $"{typeof(TView).Name} is not a view of the Lab."));
    }

    /// <summary>Renders the main run in the Lab, with a tab of the drawer open.</summary>
    private protected IRenderedComponent<Routes> RenderLabDrawer(string tab)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/lab/main?v=ring");
        var page = BunitContext.Render<Routes>();
        page.OpenDrawer(tab);
        return page;
    }

    private protected void AdvanceTicks(int ticks)
    {
        for (var tick = 0; tick < ticks; tick++)
        {
            Harness.Time.Advance(TimeSpan.FromMilliseconds(100));
            Viewer.Advance();
        }
    }

    /// <summary>Renders the ring picture of a layout, outside a view.</summary>
    private protected IRenderedComponent<RingPicture> RenderRing(
        Action<ComponentParameterCollectionBuilder<RingPicture>> configure) =>
        BunitContext.Render<RingPicture>(with =>
            configure(with.Add(it => it.State, Viewer.State).Add(it => it.Run, Harness.Main)
                .Add(it => it.Subject, new MessageFocus())));
}
