using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Manual;

/// <summary>Finds the target of a link that was written for readers of the source repository.</summary>
/// <param name="sources">The paths of the shipped source files in the manual's folder.</param>
internal sealed class ManualLinkResolver(IReadOnlySet<string> sources)
{
    /// <summary>The Markdown files refer to the application's pages by the simulator's default address.</summary>
    private const string DefaultAddress = "http://localhost:8080/";

    private const string SourceFolder = "docs/";

    /// <summary>The shipped programs from this folder of the repository keep their paths in the manual.</summary>
    private const string ProgramFolder = "examples/";

    /// <summary>Stands for the repository's root when relative links are resolved. It is never requested.</summary>
    private static readonly Uri Repository = new("https://repository.invalid/");

    /// <summary>Links in the static site's form also work on a server.</summary>
    private static readonly HostingMode StaticSite = new(AllowsRemoteClients: true) { HasServer = false };

    /// <param name="source">The path of the Markdown file that contains the link.</param>
    public ManualLinkTarget Resolve(string source, string link)
    {
        if ((link + "/").StartsWith(DefaultAddress, StringComparison.Ordinal))
        {
            var address = link[Math.Min(link.Length, DefaultAddress.Length)..];
            return new ManualLinkTarget.Application(StaticSite.FormatSharedLink(address));
        }

        var target = new Uri(new Uri(Repository, SourceFolder + source), link);
        if (target.Host != Repository.Host)
        {
            return new ManualLinkTarget.External();
        }

        var path = Uri.UnescapeDataString(target.AbsolutePath[1..]);
        return GetSourcePath(path) is { } shipped && sources.Contains(shipped)
            ? new ManualLinkTarget.Shipped(ManualPaths.GetPublishedPath(shipped), target.Fragment)
            : new ManualLinkTarget.Unshipped(path);
    }

    private static string? GetSourcePath(string repositoryPath) =>
        repositoryPath.StartsWith(SourceFolder, StringComparison.Ordinal) ? repositoryPath[SourceFolder.Length..]
        : repositoryPath.StartsWith(ProgramFolder, StringComparison.Ordinal) ? repositoryPath
        : null;
}
