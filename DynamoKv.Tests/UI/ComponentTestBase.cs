using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI;
using DynamoKv.Web.UI.Home;
using DynamoKv.Web.UI.Settings;
using DynamoKv.Web.UI.Workbench.Player;
using DynamoKv.Web.UI.Workbench.Views.Ring;
using DynamoKv.Web.UI.Workbench.Views.Ring.Animation;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI;

/// <summary>
/// A base class for bUnit tests. Provides an in-memory simulation that has already run for a few seconds.
/// </summary>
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
        BunitContext.JSInterop.SetupModule("./js/motion.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/bands.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/size.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/nodes.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/page.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/settings.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/editor.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/flow.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/export.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/class.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/brush.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/wall.js").Mode = JSRuntimeMode.Loose;
        BunitContext.JSInterop.SetupModule("./js/board.js").Mode = JSRuntimeMode.Loose;
        BunitContext.Services.AddPageServices();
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

    /// <summary>Renders the home page with all tools enabled.</summary>
    private protected async Task<IRenderedComponent<HomePage>> RenderHomeWithAllToolsAsync()
    {
        await BunitContext.Services.GetRequiredService<BrowserSettings>().UpdateAsync(settings => settings with { HasAllTools = true });
        return BunitContext.Render<HomePage>();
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
