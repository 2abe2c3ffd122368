using Bunit;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI;

/// <summary>Reads the text that a user sees in a view of the Lab or on the experiment page.</summary>
internal static class ViewTextExtensions
{
    /// <summary>Returns the summary that appears beside the view's title, or an experiment's answer.</summary>
    public static string Summary(this IRenderedComponent<IComponent> view) =>
        view.Find(".view-now, .experiment-headline").TextContent;

    /// <summary>Returns every label in the view's picture.</summary>
    public static string[] Labels(this IRenderedComponent<IComponent> view) =>
        [.. view.FindAll("svg text").Select(label => label.TextContent.Trim())];
}
