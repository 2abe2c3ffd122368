namespace DynamoKv.Engine.Challenges;

/// <summary>What the variants of a Break it challenge rename.</summary>
internal enum VariantScope
{
    /// <summary>The keys move to other replicas, and the nodes swap roles to match.</summary>
    Nodes,

    /// <summary>The keys get new names but keep their preference lists.</summary>
    Keys,

    None,
}
