namespace DynamoKv.Tests.Architecture;

/// <summary>
/// A group of layered folders. A folder may depend on lower layers in its own group and on any folder in an allowed
/// group.
/// </summary>
/// <param name="Name">The group's folder path, which may differ from its namespace.</param>
/// <param name="AllowedGroups">The names of the groups that this group may depend on.</param>
internal sealed record LayerGroup(string Name, params string[] AllowedGroups)
{
    /// <summary>
    /// The namespaces of the group without the root prefix, lowest layer first. Folders in the same layer must not
    /// depend on each other.
    /// </summary>
    public required string[][] Layers { get; init; }

    /// <summary>Folders that this group must not depend on, even though they belong to an allowed group.</summary>
    public string[] ExcludedFolders { get; init; } = [];
}
