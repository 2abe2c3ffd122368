namespace DynamoKv.Web.UI.Views;

/// <summary>What the text beside a picture names. The picture highlights it, and omits unrelated details.</summary>
internal sealed record StageSubject(ImmutableHashSet<Key> Keys, ImmutableHashSet<NodeId> Nodes)
{
    /// <summary>True if the text is about the tokens or ranges of its nodes.</summary>
    public bool HasTokens { get; init; }

    /// <summary>The words outside of code, which include the names of the clients that the text is about.</summary>
    public ImmutableHashSet<string> Words { get; init; } = [];

    public bool HasContexts { get; init; }

    public bool HasIncarnations { get; init; }

    /// <summary>True if the text is about failure detection.</summary>
    public bool HasSuspicions { get; init; }
}
