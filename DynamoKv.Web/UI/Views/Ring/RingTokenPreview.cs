namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>
/// Holds a preview of the ring with a different number of tokens per node. The diagram and its side panels all describe
/// the previewed ring.
/// </summary>
public sealed class RingTokenPreview
{
    private int? _tokensPerNode;
    private HashRing? _previewRing;
    private HashRing? _sourceRing;

    /// <summary>Sets the number of tokens per node to preview. Null ends the preview.</summary>
    public void SetTokensPerNode(int? tokensPerNode) => (_tokensPerNode, _previewRing) = (tokensPerNode, null);

    /// <summary>Returns the ring to display instead of the actual ring, or null if no preview applies.</summary>
    public HashRing? GetPreviewRing(HashRing actual)
    {
        if (_tokensPerNode is not { } tokensPerNode || !HypotheticalRing.CanVaryTokenCount(actual))
        {
            return null;
        }

        if (_previewRing is null || _sourceRing != actual)
        {
            var count = Math.Min(tokensPerNode, HypotheticalRing.GetMaxTokensPerNode(actual)); // Links can be edited.
            (_previewRing, _sourceRing) = (HypotheticalRing.WithTokensPerNode(actual, count), actual);
        }

        return _previewRing == actual ? null : _previewRing;
    }

    /// <summary>
    /// Builds a layout in which preference lists follow the previewed ring but values stay where they are actually
    /// stored.
    /// </summary>
    public RingLayout BuildLayout(Placement placement, ClusterSnapshot snapshot, Key? selected, int replicas, VersionMode mode)
    {
        var preview = GetPreviewRing(placement.Current);
        var shown = preview is null ? placement : placement with { Current = preview, Next = null };
        return RingLayout.Create(shown, snapshot, selected, replicas, mode) with { WhatIfRing = preview };
    }
}
