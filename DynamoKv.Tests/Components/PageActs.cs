using Bunit;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.Components;

/// <summary>
/// Finds something and acts on it while nothing is painted. A run that plays, a class or a live cluster paints at any
/// time, which gives the element another handler: the test would call the one that is gone.
/// </summary>
internal static class PageActs
{
    public static Task ActAsync<TPage>(this IRenderedComponent<TPage> page, Action<IRenderedComponent<TPage>> act)
        where TPage : IComponent => page.InvokeAsync(() => act(page));

    public static void Act<TPage>(this IRenderedComponent<TPage> page, Action<IRenderedComponent<TPage>> act)
        where TPage : IComponent => page.ActAsync(act).GetAwaiter().GetResult();
}
