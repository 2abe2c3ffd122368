using System.Security.Cryptography;
using DynamoKv.Engine.Networking;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Provisioning;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests that the 'secrets' command creates a folder that a node can use as is.</summary>
public sealed class SecretsCommandTests : IDisposable
{
    private const string Prefix = "DynamoKv__Security__";

    private readonly TemporaryFolder _folder = new();

    private string Secrets => Path.Combine(_folder.Path, "secrets");

    public void Dispose() => _folder.Dispose();

    [Slow]
    [Fact]
    public async Task Creates_secrets_that_a_node_accepts()
    {
        WriteFile(".gitignore", "*\n");

        var files = await CreateAsync(Secrets);

        await using var app = DynamoKvServer.Build([.. CommandLine.ParseArguments(
            ["node", "--id=node-1", "--port=0", $"--data={_folder.Path}/data", $"--DYNAMOKV_SECRETS={Secrets}"])
            .Arguments]);
        var security = app.Services.GetRequiredService<ServerOptions>().Node!.Security;
        Assert.Equal(files[Prefix + "ClusterSecret"], security.ClusterSecret);
        Assert.True(security.Certificates!.IsOfCluster(security.Certificates.Own));
        Assert.Equal(
            Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(files["ignore.token"]))),
            files[Prefix + "Tokens__0__Sha256"]);
        Assert.Equal("*\n", files[".gitignore"]);
    }

    [Fact]
    public void Reports_a_cryptography_failure_and_leaves_the_folder_empty()
    {
        var (code, message) =
            SecretsCommand.CreateOrUpgrade(Secrets, _ => throw new CryptographicException("Not supported."));

        Assert.Equal(1, code);
        Assert.Matches(@"^Cannot create the node-to-node TLS certificate.*: Not supported\. Run ", message);
        Assert.Empty(ReadFiles(Secrets));
    }

    [Fact]
    public async Task Every_secret_is_different()
    {
        var (first, second) = (await CreateAsync(Secrets), await CreateAsync(Secrets + "2"));

        string[] secrets =
        [
            first["ignore.token"], first[Prefix + "ClusterSecret"],
            second["ignore.token"], second[Prefix + "ClusterSecret"],
        ];
        Assert.Distinct(secrets);
        Assert.All(secrets, secret => Assert.Matches("^[A-Za-z0-9]{43}$", secret));
    }

    [Fact]
    public async Task Old_and_new_certificates_are_both_trusted_only_during_a_renewal()
    {
        const string Certificate = Prefix + "NodeCertificate", Key = Prefix + "NodeKey";
        var (old, renewed) = (await CreateAsync(Secrets), await CreateAsync(Secrets + "2"));

        using var during = NodeCertificates.Read(old[Certificate], old[Key], old[Certificate] + renewed[Certificate]);
        using var after = NodeCertificates.Read(renewed[Certificate], renewed[Key], renewed[Certificate]);

        Assert.True(during.IsOfCluster(after.Own));
        Assert.False(after.IsOfCluster(during.Own));
    }

    [Fact]
    public async Task Folder_and_token_are_private_but_a_container_can_read_each_setting()
    {
        Requires.Unix("file modes");
        await CreateAsync(Secrets);

        static string GetMode(FileSystemInfo entry) => Convert.ToString((int)entry.UnixFileMode, 8);
        var folder = new DirectoryInfo(Secrets);
        Assert.Equal("700", GetMode(folder));
        Assert.All(folder.GetFiles(), file => Assert.Equal(file.Name == "ignore.token" ? "600" : "644", GetMode(file)));
    }

    [Fact]
    public async Task Does_not_replace_existing_secrets()
    {
        var files = await CreateAsync(Secrets);
        await AssertRefusedAsync(Secrets, "already contains secrets");
        Assert.Equal(files, ReadFiles(Secrets));
    }

    [Fact]
    public async Task Adds_a_missing_certificate_to_secrets_from_an_earlier_version()
    {
        var before = await CreateAsync(Secrets);
        Array.ForEach(Directory.GetFiles(Secrets, "*Node*"), File.Delete);

        var after = await CreateAsync(Secrets);

        Assert.Equal(before.Keys.Order(), after.Keys.Order());
        Assert.Equal(before[Prefix + "ClusterSecret"], after[Prefix + "ClusterSecret"]);
    }

    [Fact]
    public async Task Renames_the_files_of_an_earlier_version()
    {
        WriteFile("cluster-secret", "secret");
        WriteFile("token", "token");
        WriteFile("token-sha256", "hash");

        Assert.Equal(
            new Dictionary<string, string>
            {
                [Prefix + "ClusterSecret"] = "secret",
                [Prefix + "Tokens__0__Sha256"] = "hash",
                [Prefix + "Tokens__0__Scopes"] = "read,write,admin",
                ["ignore.token"] = "token",
            },
            await CreateAsync(Secrets));
    }

    [Theory]
    [InlineData("", "is not empty")]
    [InlineData("letter.txt", "is a file")]
    [InlineData("letter.txt/below", "Cannot write the secrets")]
    public async Task Leaves_unrelated_files_unchanged(string target, string error)
    {
        WriteFile("letter.txt", "dear");
        await AssertRefusedAsync(Path.Combine(Secrets, target), error);
        Assert.Equal(KeyValuePair.Create("letter.txt", "dear"), Assert.Single(ReadFiles(Secrets)));
    }

    [Fact]
    public async Task Creates_missing_parent_folders()
    {
        var secrets = Path.Combine(_folder.Path, "etc", "dynamokv", "secrets");
        await CreateAsync(secrets);
        Assert.Equal([secrets], Directory.GetFileSystemEntries(Path.GetDirectoryName(secrets)!));
    }

    [Theory]
    [InlineData("secrets")]
    [InlineData("secrets", "")]
    [InlineData("secrets", "--hlep")]
    [InlineData("secrets", "one", "two")]
    public async Task Invalid_arguments_exit_with_code_2(params string[] arguments) =>
        Assert.Equal(2, await DynamoKvServer.RunAsync(arguments));

    private static async Task<Dictionary<string, string>> CreateAsync(string folder)
    {
        await CliRunner.RunAndGetOutputAsync("secrets", folder);
        return ReadFiles(folder);
    }

    private static async Task AssertRefusedAsync(string folder, string error)
    {
        await using var errors = new StringWriter();
        Assert.Equal(1, await CliRunner.RunAsync(["secrets", folder], TextWriter.Null, errors));
        Assert.Contains(error, errors.ToString(), StringComparison.Ordinal);
    }

    private static Dictionary<string, string> ReadFiles(string folder) =>
        Directory.GetFiles(folder).ToDictionary(file => Path.GetFileName(file), File.ReadAllText);

    private void WriteFile(string name, string text) =>
        File.WriteAllText(Path.Combine(Directory.CreateDirectory(Secrets).FullName, name), text);
}
