namespace DynamoKv.Web.Manual;

/// <summary>
/// The manual as a set of static files. Every link in them is relative, so the same files work on a server, under a
/// base path and on any web host.
/// </summary>
internal sealed class ManualSite
{
    /// <summary>Lists the written files, so that the next publish can tell them from the user's own files.</summary>
    private const string FileListPath = "files.txt";

    private static readonly Lazy<ManualSite> LazyBuiltIn = new(() => new ManualSite(ReadEmbeddedFiles()));

    private readonly ManualLayout _layout;

    /// <param name="sources">The Markdown files and other files, by their path in the manual's folder.</param>
    public ManualSite(IReadOnlyDictionary<string, byte[]> sources)
    {
        var links = new ManualLinkResolver(sources.Keys.ToHashSet());
        var pages = sources.Where(source => ManualPaths.IsMarkdown(source.Key))
            .Select(source => MarkdownPageRenderer.Render(source.Key, Encoding.UTF8.GetString(source.Value), links))
            .ToDictionary(page => page.Path);
        PagePaths = [.. pages.Keys.Order(StringComparer.Ordinal)];
        _layout = new ManualLayout(ManualSection.FromIndex(pages));
        Files = sources.Where(source => !ManualPaths.IsMarkdown(source.Key))
            .Concat(pages.Values.Select(page => KeyValuePair.Create(page.Path, Render(page))))
            .Append(KeyValuePair.Create(ManualSearchIndex.Path, ManualSearchIndex.Serialize(pages.Values)))
            .ToImmutableSortedDictionary(StringComparer.Ordinal);
    }

    /// <summary>The manual of this version. It is rendered on first use.</summary>
    public static ManualSite BuiltIn => LazyBuiltIn.Value;

    /// <summary>The contents of each file, by its path in the manual's folder.</summary>
    public ImmutableSortedDictionary<string, byte[]> Files { get; }

    /// <summary>The paths of the files that were rendered from Markdown.</summary>
    public ImmutableArray<string> PagePaths { get; }

    /// <summary>Renders the page for an unknown address.</summary>
    /// <param name="folder">The absolute path of the manual's folder on the server, with a trailing slash.</param>
    public string RenderNotFound(string folder) => _layout.Render(
        new ManualPage(Path: "", "Page not found", $"""
            <h1>Page not found</h1>
            <p>The manual has no page at this address. Choose a page from the
            <a href="{ManualLayout.Encode(folder + ManualPaths.Index)}">contents</a>.</p>
            """),
        folder);

    /// <summary>Writes the files to the manual's folder of a static site.</summary>
    public void WriteTo(string folder)
    {
        var list = Encoding.UTF8.GetBytes(string.Concat(Files.Keys.Select(path => path + "\n")));
        foreach (var (path, contents) in Files.Add(FileListPath, list))
        {
            var target = new FileInfo(Path.Combine(folder, path));
            target.Directory!.Create();
            using var file = target.Create();
            file.Write(contents);
        }
    }

    private static Dictionary<string, byte[]> ReadEmbeddedFiles() =>
        typeof(ManualSite).Assembly.GetManifestResourceNames()
            .ToDictionary(name => name.Replace('\\', '/'), ReadEmbeddedFile);

    private static byte[] ReadEmbeddedFile(string name)
    {
        using var stream = typeof(ManualSite).Assembly.GetManifestResourceStream(name)!;
        var contents = new byte[stream.Length];
        stream.ReadExactly(contents);
        return contents;
    }

    private byte[] Render(ManualPage page) =>
        Encoding.UTF8.GetBytes(_layout.Render(page, ManualPaths.GetPathToRoot(page.Path)));
}
