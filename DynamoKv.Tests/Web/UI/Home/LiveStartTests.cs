using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Home;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Views.Ring;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Home;

/// <summary>Tests what a real cluster's first page says before and after its nodes have reported.</summary>
[Trait("Kind", "Component")]
public sealed class LiveStartTests : IAsyncDisposable
{
    private static readonly NodeView Unasked =
        NodeView.Unheard(new NodeId("node-1")) with { IsTraced = false, HasMissingRows = true };

    private static readonly NodeView Up = NodeView.Unheard(new NodeId("node-1")) with { Condition = NodeCondition.Up };
    private static readonly NodeView Silent = Unasked with { Condition = NodeCondition.Silent };

    private readonly BunitContext _context = new();
    private readonly FakeVisitor _visitor = new();

    public LiveStartTests()
    {
        _context.JSInterop.Mode = JSRuntimeMode.Loose;
        _context.Services.AddPageServices().FailOnBoundaryErrors();
        _context.Services.AddSingleton<IVisitorAccessor>(_visitor);
    }

    public ValueTask DisposeAsync() => _context.DisposeAsync();

    [Fact]
    public void A_node_that_has_not_been_asked_is_not_counted_as_down()
    {
        Assert.Equal(StartText.LiveChecking, Render(Unasked).Find("h2").TextContent);
        Assert.Equal("Nodes up: 1, checking 2 more", Render(Up, Unasked, Unasked).Find("h2").TextContent);
        Assert.Equal("Nodes up: 2 of 3", Render(Up, Up, Silent).Find("h2").TextContent);
    }

    [Fact]
    public void A_node_that_has_not_been_asked_is_not_drawn_as_absent()
    {
        Assert.False(new NodeMark(Unasked, default, 1, 1, null).IsAbsent);
        Assert.True(new NodeMark(Silent, default, 1, 1, null).IsAbsent);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_empty_cluster_offers_a_first_put_to_this_server(bool needsToken)
    {
        _visitor.Scopes = needsToken ? AccessScope.Read : AccessScopes.All;

        var command = Render(Up).Find(".commands").TextContent;

        Assert.StartsWith("curl -X PUT http://localhost/api/v1/data/cart ", command, StringComparison.Ordinal);
        Assert.Equal(needsToken, command.Contains("Bearer $DYNAMOKV_TOKEN", StringComparison.Ordinal));
    }

    [Fact]
    public void A_cluster_is_not_called_empty_before_a_node_has_reported() =>
        Assert.Empty(Render(Unasked).FindAll(".commands"));

    [Fact]
    public void A_cluster_is_not_called_empty_while_a_member_is_silent() =>
        Assert.Empty(Render(Up, Silent).FindAll(".commands"));

    [Fact]
    public void A_node_that_has_not_joined_does_not_call_the_cluster_empty()
    {
        var page = Render(Up);

        page.Render(parameters => parameters.Add(it => it.IsUnjoined, true));

        Assert.Empty(page.FindAll(".commands"));
    }

    private IRenderedComponent<LiveStart> Render(params NodeView[] members) => _context.Render<LiveStart>(
        parameters => parameters.Add(page => page.Members, members).Add(page => page.LabUrl, "lab/main"));
}
