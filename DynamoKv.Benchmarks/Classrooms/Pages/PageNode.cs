namespace DynamoKv.Benchmarks.Classrooms.Pages;

/// <summary>An element, a component or a text of a page.</summary>
/// <param name="tag">The name of an element, or empty for other nodes.</param>
internal sealed class PageNode(string tag = "")
{
    private Dictionary<string, (string Value, long Handler)>? _attributes;

    public string Tag => tag;

    public string OwnText { get; set; } = "";

    public List<PageNode> Children { get; } = [];

    /// <summary>True for a picture. Its contents are skipped, which saves most of the CPU time.</summary>
    public bool IsOpaque => tag == "svg";

    public string Text => OwnText + string.Concat(Children.Select(child => child.Text));

    public bool IsEnabledButton => tag == "button" && GetAttribute("disabled") is null;

    public string? GetAttribute(string name) =>
        _attributes is not null && _attributes.TryGetValue(name, out var attribute) ? attribute.Value : null;

    /// <summary>Returns the ID of the handler of an event such as "click", or 0 if there is none.</summary>
    public long GetHandler(string eventName) => _attributes?.GetValueOrDefault("on" + eventName).Handler ?? 0;

    public bool HasClass(string name) =>
        GetAttribute("class") is { } names && names.Contains(name, StringComparison.Ordinal)
        && names.Split(' ').Contains(name);

    public void SetAttribute(string name, string value, long handler) => (_attributes ??= [])[name] = (value, handler);

    public void RemoveAttribute(string name) => _attributes?.Remove(name);

    /// <summary>Returns the first match among this node and its descendants, or null.</summary>
    public PageNode? Find(Func<PageNode, bool> matches)
    {
        var found = matches(this) ? this : null;
        for (var index = 0; found is null && index < Children.Count; index++)
        {
            found = Children[index].Find(matches);
        }

        return found;
    }
}
