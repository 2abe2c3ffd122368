using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.Logging.Abstractions;

namespace DynamoKv.Web.UI.Shared.Caching;

/// <summary>Renders a component to markup without event handlers, which any number of pages can show.</summary>
internal static class StaticMarkup
{
    /// <summary>The component gets no services, so its markup cannot depend on the viewer.</summary>
    private static readonly ServiceProvider NoServices = new ServiceCollection().BuildServiceProvider();

    /// <summary>Renders a component that has no asynchronous initialization.</summary>
    public static MarkupString Render<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.All)] TComponent>(
        Dictionary<string, object?> parameters)
        where TComponent : IComponent
    {
        using var renderer = new HtmlRenderer(NoServices, NullLoggerFactory.Instance);
        var html = "";

        // A new dispatcher is idle, so it runs the work on this thread, and the task is already complete.
        var rendering = renderer.Dispatcher.InvokeAsync(() =>
        {
            var root = renderer.BeginRenderingComponent<TComponent>(ParameterView.FromDictionary(parameters));
            html = root.ToHtmlString();
        });
        return rendering.IsCompletedSuccessfully
            ? new MarkupString(html)
            : throw new InvalidOperationException($"Cannot render {typeof(TComponent).Name}.", rendering.Exception);
    }
}
