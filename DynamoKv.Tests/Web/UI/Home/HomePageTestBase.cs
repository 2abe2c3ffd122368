using Bunit;
using Bunit.Extensions.WaitForHelpers;
using DynamoKv.Web.UI.Home;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Home;

/// <summary>A base class for tests that let time pass on the start page.</summary>
public abstract class HomePageTestBase : ComponentTestBase
{
    private protected NodeId[] Replicas => [.. Harness.Main.Ring.PreferenceListOf(TourCluster.Key, 3).Order()];

    private protected string CurrentUrl => BunitContext.Services.GetRequiredService<NavigationManager>().Uri;

    private protected void AdvanceUntil(IRenderedComponent<HomePage> page, Func<bool> condition)
    {
        for (var turn = 0; turn < 500 && !condition(); turn++)
        {
            AdvanceTicks(5);
            try
            {
                page.WaitForState(condition, TimeSpan.FromMilliseconds(30));
            }
            catch (WaitForFailedException)
            {
                // The condition is not met yet, so advance the run again.
            }
        }

        Assert.True(condition(), page.Find(".tour-text").TextContent);
    }
}
