using Bunit;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI;

/// <summary>Reads the text that a user sees in a view of the Lab.</summary>
internal static class ViewTextExtensions
{
    /// <summary>Returns the summary that appears beside the view's title.</summary>
    public static string Summary(this IRenderedComponent<IComponent> view) => view.Find(".view-now").TextContent;

    /// <summary>Returns every label in the view's picture.</summary>
    public static string[] Labels(this IRenderedComponent<IComponent> view) =>
        [.. view.FindAll("svg text").Select(label => label.TextContent.Trim())];
}
