using AngleSharp.Dom;
using Bunit;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using MudBlazor;

namespace DynamoKv.Tests.UI;

/// <summary>Operates a MudSelect as a user does, by opening it and clicking an option.</summary>
internal static class MudSelectExtensions
{
    /// <summary>Returns the element that has the select's accessible name and shows its selected option.</summary>
    public static IElement FindSelect<TPage>(this IRenderedComponent<TPage> page, string label)
        where TPage : IComponent => page.Find($"div[role=combobox][aria-label='{label}']");

    /// <param name="popovers">The provider that renders the open list, which is outside the page.</param>
    public static async Task ChooseAsync<TPage>(
        this IRenderedComponent<TPage> page, IRenderedComponent<MudPopoverProvider> popovers, string label, string option)
        where TPage : IComponent
    {
        await page.InvokeAsync(() => page.FindSelect(label).MouseDownAsync(new MouseEventArgs()));
        await popovers.WaitForElementAsync("[role=option]");
        await popovers.InvokeAsync(() => popovers.FindAll("[role=option]")
            .Single(item => item.TextContent.Trim() == option)
            .ClickAsync(new MouseEventArgs()));
    }
}
