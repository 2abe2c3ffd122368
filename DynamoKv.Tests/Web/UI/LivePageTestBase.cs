using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Live;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI;

/// <summary>
/// A base class for bUnit tests against a live cluster of n1, n2 and n3. Fault injection is enabled on n2, and all
/// replicas of the key "tea" hold "green".
/// </summary>
/// <param name="options">The limits of the live view, or null for the defaults.</param>
/// <param name="quorum">N, R and W, or null for the defaults. Setting a quorum disables fault injection.</param>
[Trait("Kind", "Component")]
public abstract class LivePageTestBase(LiveOptions? options = null, Quorum? quorum = null) : IAsyncLifetime
{
    private protected LiveClusterHarness Harness { get; } =
        quorum is null ? new(options, LiveClusterHarness.N2) : new(LiveClusterHarness.DefaultNodeOptions with { Quorum = quorum }, options ?? LiveClusterHarness.FastLiveOptions);

    private protected BunitContext BunitContext { get; } = new();

    private protected FakeVisitor Visitor { get; } = new();

    /// <summary>The ID of the member that serves the page.</summary>
    private protected virtual NodeId LocalNodeId => LiveClusterHarness.N1;

    public async ValueTask InitializeAsync()
    {
        BunitContext.JSInterop.Mode = JSRuntimeMode.Loose;
        BunitContext.Services.AddPageServices().FailOnBoundaryErrors();
        BunitContext.Services.AddSingleton<IVisitorAccessor>(Visitor);
        BunitContext.Services.AddSingleton<IRunRegistry>(new LiveRunRegistry(Harness[LocalNodeId]));
        BunitContext.Services.AddSingleton(TimeProvider.System);
        await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Put("tea", "green"));
        await Harness.WaitUntilAsync(LocalNodeId, tick => tick.Head.Nodes.Count == 3
            && tick.Head.Nodes.Values.Sum(node => node.KeyCount) == Harness[LocalNodeId].Options.Quorum.N);
    }

    /// <summary>Renders the main run in the Lab, with a tab of the drawer open.</summary>
    private protected IRenderedComponent<Routes> RenderLabDrawer(string tab)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/lab/main?v=ring");
        var page = BunitContext.Render<Routes>();
        page.OpenDrawer(tab);
        return page;
    }

    /// <summary>Opens a page and waits until it receives trace events from every member.</summary>
    private protected async Task<IRenderedComponent<Routes>> OpenAsync(string address)
    {
        var page = Open(address);
        await Harness.WaitUntilAsync(LiveClusterHarness.N1, tick => tick.Head.Nodes.Values.All(node => node.IsTraced));
        return page;
    }

    /// <summary>Opens a page without waiting for traces.</summary>
    private protected IRenderedComponent<Routes> Open(string address)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        return BunitContext.Render<Routes>();
    }

    /// <summary>Types the cluster name into the confirmation field that unlocks changes.</summary>
    private protected static Task TypeClusterNameAsync<TPage>(IRenderedComponent<TPage> page, string name = "shop")
        where TPage : IComponent => page.InteractAsync(it => it.Find(".live-gate input").Input(name));

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await BunitContext.DisposeAsync();
        await Harness.DisposeAsync();
    }
}
