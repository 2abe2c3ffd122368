namespace DynamoKv.Web.UI.Cluster.Keys.Editing;

/// <summary>An edit that the page keeps while the user looks at other keys.</summary>
/// <param name="Shown">The versions that the user saw, which are the only ones that saving may replace.</param>
internal sealed record UnsavedEdit(SiblingSet Shown, ValueDraft Draft);
