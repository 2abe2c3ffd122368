namespace DynamoKv.Web.Manual;

/// <summary>What a link in a Markdown file refers to.</summary>
internal closed record ManualLinkTarget
{
    private ManualLinkTarget()
    {
    }

    /// <summary>A file of the manual, or a heading in it.</summary>
    /// <param name="Path">The published path in the manual's folder.</param>
    /// <param name="Fragment">The anchor with its '#', or an empty string.</param>
    public sealed record Shipped(string Path, string Fragment) : ManualLinkTarget;

    /// <summary>A file that only the source repository has.</summary>
    public sealed record Unshipped(string RepositoryPath) : ManualLinkTarget;

    /// <summary>A page of the application.</summary>
    /// <param name="Address">The address relative to the application's base URL.</param>
    public sealed record Application(string Address) : ManualLinkTarget;

    /// <summary>Another site.</summary>
    public sealed record External : ManualLinkTarget;
}
