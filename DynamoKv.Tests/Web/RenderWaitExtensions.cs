using Bunit;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests;

/// <summary>Replaces bUnit's method of the same name in all tests, because the enclosing namespace takes precedence.</summary>
internal static class RenderWaitExtensions
{
    /// <summary>
    /// Waits for an assertion to pass, and then for the handler that caused the render. A handler can render several
    /// times, and bUnit alone lets the test read the page between those renders.
    /// </summary>
    public static void WaitForAssertion<T>(this IRenderedComponent<T> component, Action assertion, TimeSpan? timeout = null)
        where T : IComponent
    {
        RenderedComponentWaitForHelperExtensions.WaitForAssertion(component, assertion, timeout);
        component.InvokeAsync(() => { }).GetAwaiter().GetResult();
    }
}
