using Bunit;
using DynamoKv.Web.UI.Views;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Operates a view's drop-down lists, whose items are rendered outside the view.</summary>
internal static class ViewControlExtensions
{
    public static ViewSelect FindSelect(this IRenderedComponent<IComponent> view, string label) =>
        view.FindComponents<ViewSelect>().Select(select => select.Instance).Single(select => select.Label == label);

    public static Task ChooseAsync(this IRenderedComponent<IComponent> view, string label, string value)
    {
        var select = view.FindSelect(label);
        Assert.Contains(select.Options, option => option.Value == value);
        return view.InvokeAsync(() => select.ValueChanged.InvokeAsync(value));
    }
}
