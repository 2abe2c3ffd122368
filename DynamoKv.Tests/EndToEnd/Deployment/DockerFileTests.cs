// Checks the Dockerfile without building the image.
using System.Text.Json;
using System.Text.RegularExpressions;
using DynamoKv.Tests.Cli.Admin;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Deployment;

public sealed class DockerFileTests
{
    private static string[] GetArguments(string keyword) => [.. DockerFile.Instructions.Where(one => one.Keyword == keyword).Select(one => one.Arguments)];

    [Fact]
    public void Dockerfile_copies_every_build_input()
    {
        var copied = GetArguments("COPY").Where(rest => !rest.StartsWith("--from", StringComparison.Ordinal)).SelectMany(rest => rest.Split(' ')[..^1]).ToList();
        ProblemAssert.None(copied.Where(path => !File.Exists(Repository.GetPath(path)) && !Directory.Exists(Repository.GetPath(path))));
        string[] needed = ["Directory.Build.props", "Directory.Packages.props", "DynamoKv.Client/", "DynamoKv.Engine/", "DynamoKv.Web/",
            .. GetExternalIncludes("DynamoKv.Engine"), .. GetExternalIncludes("DynamoKv.Web"),
            "docs/", "examples/cart.py", // DynamoKv.Web/Manual embeds these, and the fixtures.
            "examples/testing/conftest.py", "examples/testing/cluster.mjs"];
        ProblemAssert.None(needed.Where(path => !copied.Any(from => path == from || (from.EndsWith('/') && path.StartsWith(from, StringComparison.Ordinal)))));
    }

    /// <summary>Returns the paths outside the project folder that the project file includes.</summary>
    private static IEnumerable<string> GetExternalIncludes(string project) =>
        Regex.Matches(File.ReadAllText(Repository.GetPath($"{project}/{project}.csproj")), """Include="\.\.\\([^"]+)""").Select(match => match.Groups[1].Value.Replace('\\', '/'));

    [Fact]
    public void Image_is_precompiled_for_the_platform_that_builds_it()
    {
        var publish = Assert.Single(
            GetArguments("RUN"), command => command.StartsWith("dotnet publish", StringComparison.Ordinal));

        Assert.Contains(
            "--use-current-runtime --no-self-contained -p:PublishReadyToRun=true", publish, StringComparison.Ordinal);
    }

    [Fact]
    public void Image_runs_as_non_root_with_the_expected_ports_and_data_volume()
    {
        Assert.Equal("$APP_UID", GetArguments("USER").Last());
        Assert.Equal(["8080", "9080"], Assert.Single(GetArguments("EXPOSE")).Split(' '));
        Assert.Equal("http://0.0.0.0:8080", DockerFile.Environment["ASPNETCORE_URLS"]);
        Assert.Equal(Assert.Single(GetArguments("VOLUME")), DockerFile.Environment["DynamoKv__Storage__Folder"]);
    }

    [Fact]
    public void Default_command_stores_the_simulator_data_on_the_volume()
    {
        var settings = DockerFile.Environment.Where(pair => pair.Key.StartsWith("DynamoKv__", StringComparison.Ordinal))
            .ToDictionary(pair => pair.Key.Replace("__", ":", StringComparison.Ordinal), string? (pair) => pair.Value);

        var options = OptionsReader.Read(new ConfigurationBuilder().AddInMemoryCollection(settings).Build());

        Assert.Null(options.Node);
        Assert.StartsWith($"{Assert.Single(GetArguments("VOLUME"))}/", options.DataFolder, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Image_health_check_runs_a_valid_CLI_command()
    {
        var check = Assert.Single(GetArguments("HEALTHCHECK"));
        var command = JsonSerializer.Deserialize<string[]>(check[check.IndexOf('[', StringComparison.Ordinal)..])!;
        var entry = JsonSerializer.Deserialize<string[]>(Assert.Single(GetArguments("ENTRYPOINT")))!;
        Assert.Equal(entry, command[..entry.Length]);
        Assert.Equal($"{typeof(DynamoKvServer).Assembly.GetName().Name}.dll", entry[1]);
        Assert.Equal(ExitCodes.ServerUnreachable, (await AdminCommandFixture.RunAsync(null, [.. command[entry.Length..^1], "http://127.0.0.1:1"])).Code);
    }
}
