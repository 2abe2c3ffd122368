// Tests that commands report an unwritable folder before they start any work.
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Cli.Admin;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Hosting.Startup;

public sealed class WritableFolderTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    // This path is nested under a regular file, so even root cannot create the folder.
    private string UnwritablePath => Path.Combine(_folder.Path, "file", "data");

    public WritableFolderTests() => File.WriteAllText(Path.Combine(_folder.Path, "file"), "");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("--port=0")]
    [InlineData("node", "--id=node-1", "--port=0")]
    public async Task Server_exits_with_code_2_when_the_data_folder_is_not_writable(params string[] arguments) =>
        Assert.Equal(2, await DynamoKvServer.RunAsync([.. arguments, $"--data={UnwritablePath}"]));

    [Theory]
    [InlineData("run", "scenarios/figure-three.yaml")]
    [InlineData("experiment", "--quick")]
    [InlineData("backup")]
    public async Task Error_for_an_unwritable_output_folder_includes_the_path(params string[] arguments)
    {
        string[] allArguments = [.. arguments.Select(argument => Path.Exists(Repository.GetPath(argument)) ? Repository.GetPath(argument) : argument), "--out", UnwritablePath];
        using var output = new StringWriter();
        var error = await Assert.ThrowsAsync<SettingException>(() => arguments[0] switch
        {
            "run" or "experiment" => CliRunner.RunAsync(allArguments, output, output),
            _ => AdminCommandFixture.RunAsync(null, [.. allArguments[..^1], Path.Combine(UnwritablePath, "node.backup")]),
        });

        Assert.Contains($"'{UnwritablePath}'", error.Message, StringComparison.Ordinal);
        Assert.Matches("^Cannot write.*--out", error.Message);
        Assert.Equal("", output.ToString());
    }

    [Fact]
    public async Task Merge_rejects_an_unwritable_output_folder()
    {
        var shardFolder = Path.Combine(_folder.Path, "part");
        using var output = new StringWriter();
        await CliRunner.RunAsync(["run", Repository.GetPath("scenarios/figure-three.yaml"), "--out", shardFolder], output, output);
        var error = await Assert.ThrowsAsync<SettingException>(() => CliRunner.RunAsync(["merge", shardFolder, "--out", UnwritablePath], output, output));
        Assert.Contains($"Cannot write to the folder '{UnwritablePath}'", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Prepare_creates_a_missing_folder_and_leaves_it_empty()
    {
        var folder = Path.Combine(_folder.Path, "new", "one");
        WritableFolder.Prepare(folder, "--data");
        Assert.Empty(Directory.EnumerateFileSystemEntries(folder));
    }
}
