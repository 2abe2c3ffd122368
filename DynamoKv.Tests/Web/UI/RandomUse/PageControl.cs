using AngleSharp.Dom;
using Bunit;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;

namespace DynamoKv.Tests.UI.RandomUse;

/// <summary>An enabled element with an event handler. It receives only valid input.</summary>
internal sealed class PageControl(IElement element)
{
    private const int MaxLabelLength = 50;
    private static readonly string[] HandlerAttributes = ["blazor:onclick", "blazor:onchange", "blazor:oninput"];

    /// <summary>Identifies the control across renders, and in the report of a failure.</summary>
    public string Name { get; } = $"{element.LocalName} '{GetLabel(element)}' in {GetArea(element)}";

    public string Area => GetArea(element);

    public static IEnumerable<PageControl> FindAll(IElement root)
    {
        // A hunt takes seconds of real time, and the navigation menu is not part of a page.
        if (root.HasAttribute("disabled") || root.HasAttribute("hidden") || root.HasAttribute("inert")
            || root.ClassList.Contains("find-failure") || root.ClassList.Contains("places"))
        {
            return [];
        }

        var inner = root.Children.SelectMany(FindAll);
        var isControl = HandlerAttributes.Any(root.HasAttribute) || root.GetAttribute("type") == "submit";
        return isControl && !root.HasAttribute("href") ? inner.Prepend(new PageControl(root)) : inner;
    }

    /// <summary>Returns the events that a browser raises when the user operates the control.</summary>
    public (string Name, EventArgs Arguments)[] ChooseEvents(DeterministicRandom random)
    {
        if (!Handles(element, "onchange") && !Handles(element, "oninput"))
        {
            return [("onclick", new MouseEventArgs { Detail = 1 })];
        }

        var values = GetValues();
        var change = new ChangeEventArgs { Value = values.Length == 0 ? "" : values[random.NextInt32(values.Length)] };
        (string Name, EventArgs Arguments)[] events =
            [("onfocus", new FocusEventArgs()), ("oninput", change), ("onchange", change)];
        return [.. events.Where(one => Handles(element, one.Name))];
    }

    public Task RaiseAsync(string name, EventArgs arguments) => element.TriggerEventAsync(name, arguments);

    private static bool Handles(IElement target, string name) => target.HasAttribute($"blazor:{name}");

    private static string GetLabel(IElement target)
    {
        var labeled = target;
        if (target.ParentElement is { LocalName: "label" } label)
        {
            // A slider's displayed value changes between its input and change events.
            labeled = (IElement)label.Clone();
            labeled.QuerySelector("output")?.Remove();
        }

        var text = target.GetAttribute("aria-label") ?? SimulatedTab.GetText(labeled);
        return text[..Math.Min(text.Length, MaxLabelLength)];
    }

    private static string GetArea(IElement target) => target.ParentElement is not { } parent ? "the page"
        : parent.LocalName == "svg" ? GetArea(parent) // A picture's label changes with every frame.
        : parent.GetAttribute("aria-label") ?? parent.GetAttribute("aria-labelledby") ?? GetArea(parent);

    private object[] GetValues()
    {
        var current = element.GetAttribute("value") ?? element.TextContent;
        return (element.GetAttribute("type") ?? element.LocalName) switch
        {
            "select" =>
            [
                .. element.QuerySelectorAll("option:not([disabled])")
                    .Select(option => option.GetAttribute("value") ?? option.TextContent),
            ],
            "checkbox" => [!element.HasAttribute("checked")],
            "radio" => [element.GetAttribute("value") ?? "on"],
            "range" or "number" =>
                [current, element.GetAttribute("min") ?? current, element.GetAttribute("max") ?? current],
            _ when element.Id is "request-key" or "request-value" => [current, "cart", "milk"],
            _ when element.Id is "new-key-name" or "key-value" => ["cart", "milk"],
            _ => [current],
        };
    }
}
