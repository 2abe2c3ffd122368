// Tests that a view that throws costs only itself, is logged, and is tried again.
using Bunit;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Shared;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Shared;

public sealed class FeatureBoundaryTests : ComponentTestBase
{
    private readonly RecordingBoundaryLogger _log = new();
    private bool _isBroken = true;

    [Fact]
    public void An_exception_inside_a_boundary_fails_a_component_test() =>
        Assert.Throws<FormatException>(() => RenderBoundary());

    [Fact]
    public void A_view_that_throws_leaves_the_other_views_and_the_controls()
    {
        BunitContext.Services.AddSingleton<IErrorBoundaryLogger>(_log);
        BunitContext.ComponentFactories.Add(
            type => type == ViewCatalog.Find(ViewKind.Log)!.Component, _ => new BrokenView());
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/lab/main?e=30&v=ring,log");

        var page = BunitContext.Render<Routes>();

        Assert.Equal(ControlText.ViewFailed, page.Find(".pane .is-problem .state-title").TextContent);
        Assert.Single(page.FindAll("svg.ring"));
        Assert.Single(page.FindAll("#request-value"));
        Assert.IsType<FormatException>(_log.Errors[0]);
    }

    [Theory]
    [InlineData("button")]
    [InlineData("address")]
    [InlineData("time")]
    public void Failed_content_is_tried_again(string trigger)
    {
        BunitContext.Services.AddSingleton<IErrorBoundaryLogger>(_log);
        var boundary = RenderBoundary();
        _isBroken = false;
        boundary.Render();
        Assert.Single(boundary.FindAll("[role=alert]"));

        if (trigger == "button")
        {
            boundary.Find(".try-again").Click();
        }
        else
        {
            Harness.Time.Advance(TimeSpan.FromSeconds(trigger == "time" ? 5 : 0));
            boundary.Render(with => with.Add(it => it.Address, trigger == "address" ? "help" : null));
        }

        Assert.Equal("works", boundary.Markup.Trim());
        Assert.Single(_log.Errors);
    }

    private IRenderedComponent<FeatureBoundary> RenderBoundary() => BunitContext.Render<FeatureBoundary>(with => with
        .Add(it => it.Title, "Failed")
        .AddChildContent(builder => builder.AddContent(0, _isBroken ? throw new FormatException() : "works")));

    private sealed class BrokenView : ComponentBase
    {
        [Parameter]
        public ViewContext? Context { get; set; }

        protected override void OnParametersSet() => throw new FormatException();
    }

    private sealed class RecordingBoundaryLogger : IErrorBoundaryLogger
    {
        public List<Exception> Errors { get; } = [];

        public ValueTask LogErrorAsync(Exception exception)
        {
            Errors.Add(exception);
            return ValueTask.CompletedTask;
        }
    }
}
