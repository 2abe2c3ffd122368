using System.Text.Json;

namespace DynamoKv.Tests.Deployment;

/// <summary>
/// Tests the last step of publishing the static site, which turns the SDK's output into the site folder. A few small
/// files take the place of that output, so that nothing needs to be compiled.
/// </summary>
public sealed class SiteFolderTests : IDisposable
{
    private const string SitePage = """<script src="_framework/blazor.webassembly.js"></script>""";

    private readonly string _root = Directory.CreateTempSubdirectory("dynamokv-site-folder-").FullName;

    public SiteFolderTests()
    {
        Write("staging/wwwroot/index.html", "<base href=\"./\" />");
        Write("staging/wwwroot/sw-files.js", "new");
        Write("staging/wwwroot/_results/index.txt", "");
        Write("staging/wwwroot/help/manual/files.txt", "index.html\n");
        Write("staging/wwwroot/help/manual/index.html", "new");
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public async Task Replaces_a_previous_site_with_the_pages_and_the_files_that_hosts_need()
    {
        Write("Ann's site/sw-files.js", ListFiles("old.css", "_framework/old.wasm"));
        Write("Ann's site/sw-pages.js", """self.sitePages = ["lessons/retired"];""");
        Write("Ann's site/lessons/retired/index.html", SitePage);
        Write("Ann's site/help/index.html", SitePage);
        Write("Ann's site/_results/index.txt", "_results/old.bin\n");
        Write("Ann's site/_results/old.bin", "old");
        Write("Ann's site/help/manual/files.txt", "index.html\nteach/old.html\n");
        Write("Ann's site/help/manual/index.html", "old");
        Write("Ann's site/help/manual/teach/old.html", "old");
        Write("Ann's site/old.css", "old");
        Write("Ann's site/old.css.br", "old");
        Write("Ann's site/_framework/old.wasm", "old");

        var (exitCode, output) = await WriteSiteAsync("Ann's site");

        Assert.True(exitCode == 0, output);
        Assert.Equal("new", Read("Ann's site/sw-files.js"));
        Assert.Equal("new", Read("Ann's site/help/manual/index.html"));
        Assert.Empty(Directory.GetFiles(_root, "old.*", SearchOption.AllDirectories));
        Assert.False(Directory.Exists(Path.Combine(_root, "Ann's site/lessons/retired")));
        Assert.Empty(Read("Ann's site/.nojekyll"));
        Assert.Contains("* -text", Read("Ann's site/.gitattributes").ReplaceLineEndings("\n").Split('\n'));
        Assert.Equal("<base href=\"../\" />", Read("Ann's site/help/index.html"));
        Assert.Equal("<base href=\"../../\" />", Read("Ann's site/lab/run-30/index.html"));
        Assert.Equal("<base href=\"../../../\" />", Read("Ann's site/lessons/two-calls/answers/index.html"));
        Assert.Equal("<base href=\"../../../\" />", Read("Ann's site/scenarios/merkle-cost/edit/index.html"));
        Assert.Contains("\"lessons/two-calls\"", Read("Ann's site/sw-pages.js"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Leaves_out_source_maps_and_their_compressed_copies()
    {
        string[] files = ["app.js", "app.js.br", "app.js.map", "app.js.map.br", "app.js.map.gz"];
        Array.ForEach(files, file => Write($"staging/wwwroot/_framework/{file}", "new"));

        var (exitCode, output) = await WriteSiteAsync("site");

        Assert.True(exitCode == 0, output);
        Assert.Equal(["app.js", "app.js.br"], files.Where(file => File.Exists($"{_root}/site/_framework/{file}")));
    }

    [Fact]
    public async Task Keeps_every_file_that_an_earlier_publish_did_not_write()
    {
        string[] own =
            ["site/.git/HEAD", "site/CNAME", "site/_framework/notes.txt", "site/lessons/mine/index.html", "outside"];
        Array.ForEach(own, file => Write(file, "keep"));
        Write("site/sw-files.js", ListFiles("_framework/old.wasm", "../outside"));
        Write("site/_framework/old.wasm", "old");
        Write("site/.gitattributes", "* -text\n*.pdf filter=lfs");

        var (exitCode, output) = await WriteSiteAsync("site");

        Assert.True(exitCode == 0, output);
        Assert.All(own, file => Assert.Equal("keep", Read(file)));
        Assert.Equal("* -text\n*.pdf filter=lfs", Read("site/.gitattributes"));
    }

    [Fact]
    public async Task Changes_nothing_if_the_site_would_overwrite_a_file_of_the_user()
    {
        Write("site/sw-files.js", ListFiles("old.css"));
        Write("site/old.css", "old");
        Write("site/practice/index.html", "keep");

        var (exitCode, output) = await WriteSiteAsync("site");

        Assert.NotEqual(0, exitCode);
        Assert.Contains(Path.Combine("practice", "index.html"), output, StringComparison.Ordinal);
        Assert.Equal(("keep", "old"), (Read("site/practice/index.html"), Read("site/old.css")));
    }

    [Theory]
    [InlineData("site", "is a file")]
    [InlineData("site/.profile", "is not empty")]
    [InlineData("site/thesis/draft.txt", "is not empty")]
    public async Task Refuses_to_replace_anything_but_a_site(string file, string error)
    {
        Write(file, "keep");

        var (exitCode, output) = await WriteSiteAsync("site");

        Assert.NotEqual(0, exitCode);
        Assert.Contains(error, output, StringComparison.Ordinal);
        Assert.Equal("keep", Read(file));
    }

    private static string ListFiles(params string[] urls) =>
        $"self.assetsManifest = {JsonSerializer.Serialize(new { assets = urls.Select(url => new { url }) })};";

    private Task<(int ExitCode, string Output)> WriteSiteAsync(string folder) => DotnetCommand.RunAsync(
        priority: null,
        "msbuild",
        "DynamoKv.Web/Wasm",
        "-nodeReuse:false",
        "-t:WriteSite",
        $"-p:SiteStagingFolder={Path.Combine(_root, "staging")}",
        $"-p:PublishDir={Path.Combine(_root, folder)}");

    private string Read(string file) => File.ReadAllText(Path.Combine(_root, file));

    private void Write(string file, string text)
    {
        var path = Path.Combine(_root, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }
}
