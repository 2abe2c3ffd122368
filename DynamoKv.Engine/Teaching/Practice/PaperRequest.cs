namespace DynamoKv.Engine.Practice;

/// <summary>One numbered request in a <see cref="PaperHistory"/>, with its result.</summary>
internal closed record PaperRequest(int Step, string Client)
{
    /// <param name="Nodes">The replicas that the get reads.</param>
    /// <param name="Dropped">The versions that the get finds but does not return, because they are superseded.</param>
    public sealed record Get(int Step, string Client, NodeId[] Nodes, SiblingSet Result, Sibling[] Dropped)
        : PaperRequest(Step, Client);

    /// <param name="Source">The get whose context the put sends, or null for an empty context.</param>
    /// <param name="Before">The coordinator's versions before the put.</param>
    /// <param name="After">The coordinator's versions after the put.</param>
    public sealed record Put(int Step, string Client, Get? Source, Sibling Version, SiblingSet Before, SiblingSet After)
        : PaperRequest(Step, Client)
    {
        public string Value => Version.ValueAsText();

        public NodeId Coordinator => Version.Dot.Actor.Node;
    }
}
