using System.Xml.Linq;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests the 'exercises' command. The script .ci/exercises builds and runs the project.</summary>
public sealed class ExercisesCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("dynamokv-exercises-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("")]
    [SlowData("new/my exercises")]
    public async Task Creates_the_starter_with_the_engine_and_without_solutions(string subfolder)
    {
        var project = Path.Combine(_folder, subfolder);

        var output = await CliRunner.RunAndGetOutputAsync("exercises", project);

        Assert.Contains(project, output, StringComparison.Ordinal);
        Assert.Equal(ReadSources(Repository.GetPath("exercises")), ReadSources(project));
        Assert.DoesNotContain(
            ReadSources(project), file => file.Text.Contains("class Reference", StringComparison.Ordinal));
        Assert.True(File.Exists(Path.Combine(project, "lib", "DynamoKv.Engine.dll")));
    }

    [Theory]
    [InlineData("", "is not empty")]
    [InlineData("GrowingCart.cs", "is a file")]
    [InlineData("GrowingCart.cs/below", "Cannot create the exercises")]
    public async Task Refuses_to_touch_existing_work(string target, string reason)
    {
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "GrowingCart.cs"), "mine", TestContext.Current.CancellationToken);
        await using var errors = new StringWriter();

        var code = await CliRunner.RunAsync(["exercises", Path.Combine(_folder, target)], TextWriter.Null, errors);

        Assert.Equal(1, code);
        Assert.Contains(reason, errors.ToString(), StringComparison.Ordinal);
        Assert.Equal([("GrowingCart.cs", "mine")], ReadSources(_folder));
    }

    [Fact]
    public void Starter_uses_the_package_versions_of_the_repository()
    {
        var starter = ReadVersions("exercises/Exercises.csproj", "PackageReference");

        Assert.NotEmpty(starter);
        Assert.Subset(ReadVersions("Directory.Packages.props", "PackageVersion"), starter);
    }

    private static HashSet<string> ReadVersions(string file, string element) =>
    [
        .. XDocument.Load(Repository.GetPath(file)).Descendants(element)
            .Select(package => $"{package.Attribute("Include")} {package.Attribute("Version")}"),
    ];

    private static (string Path, string Text)[] ReadSources(string folder) =>
    [
        .. Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(folder, path))
            .Where(path => path.Split(Path.DirectorySeparatorChar)[0] is not ("lib" or "bin" or "obj"))
            .Order(StringComparer.Ordinal)
            .Select(path => (path, File.ReadAllText(Path.Combine(folder, path)))),
    ];
}
