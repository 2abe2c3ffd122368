using Bunit;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI;

/// <summary>
/// Finds and operates on an element in one dispatcher call. Otherwise, a background render could replace the element's
/// event handler between the two steps.
/// </summary>
internal static class RenderedComponentExtensions
{
    public static Task InteractAsync<TPage>(this IRenderedComponent<TPage> page, Action<IRenderedComponent<TPage>> action)
        where TPage : IComponent => page.InvokeAsync(() => action(page));

    public static void Interact<TPage>(this IRenderedComponent<TPage> page, Action<IRenderedComponent<TPage>> action)
        where TPage : IComponent => page.InteractAsync(action).GetAwaiter().GetResult();

    /// <summary>
    /// Waits for the renders that are in progress or queued. bUnit's waits return during a render, and reading the
    /// page while it renders again can cache outdated elements.
    /// </summary>
    public static void WaitForRenders<TPage>(this IRenderedComponent<TPage> page)
        where TPage : IComponent => page.Interact(_ => { });
}
