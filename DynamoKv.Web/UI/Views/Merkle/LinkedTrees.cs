namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>Lets a page ask its Merkle view which replicas a link to the page must name.</summary>
internal sealed class LinkedTrees
{
    /// <summary>
    /// Returns the view's replicas, or null if a page that opens in the given state would choose the same ones. Set
    /// while the view is shown.
    /// </summary>
    public Func<ViewerState, ReplicaPair?>? FindPair { get; set; }
}
