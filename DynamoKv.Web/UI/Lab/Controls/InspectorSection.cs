// The data that the inspector panel displays for the selected items.
namespace DynamoKv.Web.UI.Lab.Controls;

/// <summary>The inspector's section for one selected item, with a title such as "Node C".</summary>
public sealed record InspectorSection(string Title, ImmutableArray<InspectorProperty> Properties);

/// <summary>One property of an inspected item, and whether the current event changed its value.</summary>
public readonly record struct InspectorProperty(string Name, string Value, bool IsChanged);
