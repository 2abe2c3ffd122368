namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>How a node's own copy of a key compares with the key's current versions. Hints do not count.</summary>
public enum ReplicaFreshness
{
    NoValue,

    /// <summary>The node holds every current version.</summary>
    Current,

    /// <summary>The node holds a current version, but lacks another one that is concurrent with it.</summary>
    MissingSibling,

    /// <summary>Every version that the node holds is superseded.</summary>
    Stale,
}
