using AngleSharp.Dom;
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

    /// <summary>Opens a drop-down menu unless it is open, and returns its buttons and links.</summary>
    public static IReadOnlyList<IElement> OpenMenu(this IRenderedComponent<IComponent> page, string id)
    {
        page.Interact(it => it.FindAll($"[aria-controls={id}][aria-expanded=false]").SingleOrDefault()?.Click());
        return page.FindAll($"#{id} :is(button, a)");
    }

    public static void OpenDrawer(this IRenderedComponent<IComponent> page, string tab)
    {
        page.WaitForElement(".drawer-button");
        page.Interact(it => it.FindAll(".drawer-button[aria-expanded=false]").SingleOrDefault()?.Click());
        page.Interact(it => it.FindAll(".drawer-tabs button").Single(button => button.TextContent == tab).Click());
    }
}
