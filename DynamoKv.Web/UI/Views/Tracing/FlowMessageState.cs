// The delivery state and causal relation of elements in the space-time diagram.
namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>The delivery state of a message at the displayed time.</summary>
public enum FlowMessageState
{
    InFlight,

    Delivered,

    Dropped,
}

/// <summary>The causal relation of a diagram element to the selection.</summary>
public enum FlowRelation
{
    /// <summary>The element is concurrent with the selection, or nothing is selected.</summary>
    None,

    Selected,

    /// <summary>The element may have influenced the selection.</summary>
    Past,

    /// <summary>The selection may have influenced the element.</summary>
    Future,
}
