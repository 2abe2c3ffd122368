using System.Diagnostics;
using DynamoKv.Tests.Architecture;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Deployment;

/// <summary>The script that makes the secrets of a cluster: nodes take the folder as it is.</summary>
[Slow]
public sealed class MakeSecretsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_node_reads_what_it_makes_beside_a_gitignore_and_a_second_run_changes_nothing()
    {
        var secrets = Path.Combine(_folder.Path, "secrets");
        Directory.CreateDirectory(secrets);
        await File.WriteAllTextAsync(Path.Combine(secrets, ".gitignore"), "*\n", TestContext.Current.CancellationToken);

        Assert.Equal(0, await RunAsync(secrets));
        var made = Directory.GetFiles(secrets).ToDictionary(file => file, File.ReadAllText);
        Assert.Equal(1, await RunAsync(secrets));

        Assert.Equal(made, Directory.GetFiles(secrets).ToDictionary(file => file, File.ReadAllText));
        await using var app = DynamoKvServer.Build([.. CommandLine.Read(["node", "--id=node-1", "--port=0", $"--data={_folder.Path}/data", $"--DYNAMOKV_SECRETS={secrets}"]).Arguments]);
        var security = app.Services.GetRequiredService<ServerOptions>().Node!.Security;
        Assert.Equal(made[Path.Combine(secrets, "DynamoKv__Security__ClusterSecret")], security.ClusterSecret);
        Assert.True(security.Certificates!.IsOfCluster(security.Certificates.Own));
    }

    [Fact]
    public async Task Secrets_of_an_earlier_version_get_their_certificate()
    {
        Assert.Equal(0, await RunAsync(_folder.Path));
        var whole = Directory.GetFiles(_folder.Path).Order().ToArray();
        var secret = await File.ReadAllTextAsync(Path.Combine(_folder.Path, "DynamoKv__Security__ClusterSecret"), TestContext.Current.CancellationToken);
        Array.ForEach(Directory.GetFiles(_folder.Path, "*Node*"), File.Delete);

        Assert.Equal(0, await RunAsync(_folder.Path));

        Assert.Equal(whole, Directory.GetFiles(_folder.Path).Order());
        Assert.Equal(secret, await File.ReadAllTextAsync(Path.Combine(_folder.Path, "DynamoKv__Security__ClusterSecret"), TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_folder_with_other_files_is_left_alone()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "letter.txt"), "dear", TestContext.Current.CancellationToken);
        Assert.Equal(1, await RunAsync(_folder.Path));
        Assert.Equal("letter.txt", Path.GetFileName(Assert.Single(Directory.GetFiles(_folder.Path))));
    }

    [Theory]
    [InlineData("secrets", 1)]
    [InlineData("secrets.new", 0)]
    public async Task A_file_of_the_folders_name_or_a_similar_one_is_left_alone(string name, int code)
    {
        var letter = Path.Combine(_folder.Path, name);
        await File.WriteAllTextAsync(letter, "dear", TestContext.Current.CancellationToken);
        Assert.Equal(code, await RunAsync(Path.Combine(_folder.Path, "secrets")));
        Assert.Equal("dear", await File.ReadAllTextAsync(letter, TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task The_folders_above_are_made_too()
    {
        var secrets = Path.Combine(_folder.Path, "etc", "dynamokv", "secrets");
        Assert.Equal(0, await RunAsync(secrets));
        Assert.Equal([secrets], Directory.GetFileSystemEntries(Path.GetDirectoryName(secrets)!));
    }

    [Theory]
    [InlineData("--help", 0)]
    [InlineData("--hlep", 2)]
    public async Task A_switch_is_no_folder(string word, int code) => Assert.Equal(code, await RunAsync(word));

    private static async Task<int> RunAsync(string folder)
    {
        using var process = Process.Start(new ProcessStartInfo("bash", [Repository.PathOf("deploy/make-secrets.sh"), folder]) { RedirectStandardError = true, RedirectStandardOutput = true })!;
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return process.ExitCode;
    }
}
