using System.Diagnostics;
using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Deployment;

/// <summary>
/// Tests the scripts in the deploy folder. They run with a fake 'dotnet', because the real one would rebuild the
/// program that other tests are using.
/// </summary>
public sealed class DeployScriptTests : IDisposable
{
    private const string FakeDotnet = """
        #!/usr/bin/env bash
        case $1 in
          msbuild) echo 9.9.9 ;;
          publish) mkdir -p "${!#}" && echo "$*" > "${!#}/DynamoKv.Web" && chmod 700 "${!#}/DynamoKv.Web" ;;
          *) printf '%s\n' "$@" ;;
        esac
        """;

    private readonly TemporaryFolder _folder = new();

    private string Output => Path.Combine(_folder.Path, "release files");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("deploy/secrets")]
    [InlineData("my secrets", "my secrets")]
    public async Task Secrets_script_passes_its_folder_to_the_secrets_command(string folder, params string[] arguments)
    {
        var (code, output) = await RunAsync("make-secrets.sh", arguments);

        Assert.Equal(0, code);
        Assert.Matches($"^run\n--project\n.*/DynamoKv.Web\n--\nsecrets\n(.*/)?{folder}\n$", output);
    }

    [Theory]
    [InlineData("linux-x64", true)]
    [InlineData("osx-arm64", false)]
    public async Task Release_archive_contains_an_executable_that_root_owns(string runtime, bool hasSystemdUnit)
    {
        var (code, output) = await RunAsync("release.sh", "--out", Output, runtime);

        Assert.True(code == 0, output);
        var name = $"dynamokv-9.9.9-{runtime}";
        var entries = ReadEntries(Path.Combine(Output, $"{name}.tar.gz"));
        Assert.Equal("app/DynamoKv.Web", entries[$"{name}/dynamokv"].LinkName);
        Assert.Equal("755", Convert.ToString((int)entries[$"{name}/app/DynamoKv.Web"].Mode, 8));
        Assert.Contains($"{name}/LICENSE", entries.Keys);
        Assert.Equal(hasSystemdUnit, entries.ContainsKey($"{name}/dynamokv.service"));
        Assert.Single(entries.Values.Select(entry => entry.ModificationTime).Distinct());
        Assert.All(entries.Values, entry => Assert.Equal((0, 0), (entry.Uid, entry.Gid)));
    }

    [Fact]
    public async Task Release_checksums_cover_every_archive()
    {
        await RunAsync("release.sh", "--out", Output, "linux-arm64", "osx-x64");

        string[] archives = ["dynamokv-9.9.9-linux-arm64.tar.gz", "dynamokv-9.9.9-osx-x64.tar.gz"];
        string GetHash(string name) =>
            Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(Path.Combine(Output, name))));
        Assert.Equal(
            archives.Select(name => $"{GetHash(name)}  {name}"), File.ReadLines(Path.Combine(Output, "SHA256SUMS")));
    }

    [Fact]
    public async Task Release_script_lists_the_runtimes_when_one_is_unknown()
    {
        var (code, output) = await RunAsync("release.sh", "--out", Output, "windows");

        Assert.Equal(2, code);
        Assert.Contains("win-x64", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Release_archive_is_precompiled()
    {
        await RunAsync("release.sh", "--out", Output, "linux-x64");

        // The fake program contains the arguments that published it.
        var entries = ReadEntries(Path.Combine(Output, "dynamokv-9.9.9-linux-x64.tar.gz"));
        using var program = new StreamReader(entries["dynamokv-9.9.9-linux-x64/app/DynamoKv.Web"].DataStream!);
        var arguments = await program.ReadToEndAsync(TestContext.Current.CancellationToken);
        Assert.Contains("-p:PublishReadyToRun=true", arguments, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "does not include .NET")]
    [InlineData("damage", "does not list the archive's checksum")]
    public async Task Smoke_test_rejects_an_incomplete_or_damaged_archive(string appended, string message)
    {
        await RunAsync("release.sh", "--out", Output, "linux-x64");
        var archive = Path.Combine(Output, "dynamokv-9.9.9-linux-x64.tar.gz");
        await File.AppendAllTextAsync(archive, appended, TestContext.Current.CancellationToken);

        var (code, output) = await RunAsync("smoke-test.sh", archive);

        Assert.Equal(1, code);
        Assert.Contains(message, output, StringComparison.Ordinal);
    }

    private static Dictionary<string, TarEntry> ReadEntries(string archive)
    {
        using var file = File.OpenRead(archive);
        using var content = new GZipStream(file, CompressionMode.Decompress);
        using var reader = new TarReader(content);
        var entries = new Dictionary<string, TarEntry>();
        while (reader.GetNextEntry(copyData: true) is { } entry)
        {
            entries.Add(entry.Name, entry);
        }

        return entries;
    }

    private async Task<(int Code, string Output)> RunAsync(string script, params string[] arguments)
    {
        Requires.Bash();

        // The shell writes the fake. If this process did, a concurrent fork could hold it open and make it "busy".
        const string Launcher = """printf '%s\n' "$0" > dotnet && chmod +x dotnet && PATH=$PWD:$PATH bash "$@" 2>&1""";
        var start = new ProcessStartInfo(
            "bash", ["-c", Launcher, FakeDotnet, Repository.GetPath($"deploy/{script}"), .. arguments])
        {
            WorkingDirectory = _folder.Path,
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return (process.ExitCode, output);
    }
}
