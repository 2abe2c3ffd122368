namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>A value that hinted handoff or anti-entropy copied from one node to another.</summary>
/// <param name="Event">The event at which the target stored the value.</param>
internal sealed record ReplicaCopy(long Event, NodeId Source, NodeId Target, SiblingSet Versions);
