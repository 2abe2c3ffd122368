using Bunit;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Experiments.Page;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI;

/// <summary>A base class for bUnit tests of the experiment page. See docs/build/component-tests.md.</summary>
public abstract class ExperimentTestBase : ComponentTestBase
{
    public override ValueTask InitializeAsync()
    {
        BunitContext.Services.AddSingleton(ScenarioLibrary.Create(null));
        return base.InitializeAsync();
    }

    /// <summary>Opens a scenario on the experiment page, and waits for the results of all its seeds.</summary>
    private protected IRenderedComponent<ExperimentPage> RenderExperiment(string scenario)
    {
        var link = ExperimentLink.Create(scenario)
            ?? throw new ArgumentException("The scenario is too long for a link.", nameof(scenario));
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(link);
        var page = BunitContext.Render<ExperimentPage>(with => with.Add(one => one.Name, "new"));
        page.WaitForState(() => page.FindAll("[data-running]").Count == 0, Eventually.Timeout);
        if (page.FindAll(".notice p, .is-problem") is [var problem, ..])
        {
            Assert.Fail(problem.TextContent);
        }

        return page;
    }
}
