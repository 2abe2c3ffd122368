using Bunit;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI;

/// <summary>A base class for page tests that use the built-in lessons.</summary>
public abstract class LessonPageTestBase : ComponentTestBase
{
    public override ValueTask InitializeAsync()
    {
        BunitContext.Services.AddSingleton(LessonLibrary.BuiltInOnly);
        return base.InitializeAsync();
    }

    /// <summary>Navigates to a URL and waits for the expected element.</summary>
    private protected IRenderedComponent<Routes> Open(string address, string expectedSelector)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = BunitContext.Render<Routes>();
        page.WaitForElement(expectedSelector);
        return page;
    }
}
