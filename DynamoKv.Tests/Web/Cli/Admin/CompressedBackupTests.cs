// Tests that "restore" and "backup --check" read gzip files and pipes.
using System.Formats.Tar;
using System.IO.Compression;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Cli.Admin.Backups;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Admin;

public sealed class CompressedBackupTests(AdminCommandFixture fixture) : IClassFixture<AdminCommandFixture>
{
    private readonly string _path = Path.Combine(fixture.Folder.Path, Path.GetRandomFileName());

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_compressed_backup_is_checked_and_restored()
    {
        await File.WriteAllBytesAsync(_path, Compress(await BackUpAsync()), Token);

        var check = await AdminCommandFixture.RunAsync(null, "backup", "--check", _path);
        var restore = await AdminCommandFixture.RunAsync(
            null, "restore", "--file", _path, "--id", "node-1", "--data", _path + ".data");

        Assert.StartsWith("2 rows were verified", check.Output, StringComparison.Ordinal);
        Assert.Contains("2 rows were added", restore.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("*.backup")]
    [InlineData("*")]
    [InlineData(".tar")]
    [InlineData(".tar.gz")]
    [InlineData(".zip")]
    public async Task A_packed_folder_is_refused_with_the_advice_to_unpack_it(string packing)
    {
        await fixture.RunAsAdminAsync("backup", "--all", "--out", _path);
        var target = packing.StartsWith('*') ? _path : _path + packing;
        if (packing == ".zip")
        {
            await ZipFile.CreateFromDirectoryAsync(_path, target, Token);
        }
        else if (packing.StartsWith('.'))
        {
            using var tar = new MemoryStream();
            await TarFile.CreateFromDirectoryAsync(_path, tar, includeBaseDirectory: true, Token);
            await File.WriteAllBytesAsync(target, packing == ".tar" ? tar.ToArray() : Compress(tar.ToArray()), Token);
        }

        foreach (var file in Directory.GetFiles(_path, packing))
        {
            await File.WriteAllBytesAsync(file + ".gz", Compress(await File.ReadAllBytesAsync(file, Token)), Token);
            File.Delete(file);
        }

        Assert.Contains("Unpack", (await fixture.RunAsAdminAsync("restore", "--file", target)).Errors, StringComparison.Ordinal);
        Assert.Contains("Unpack", (await fixture.RunAsAdminAsync("backup", "--check", target)).Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_compressed_export_is_imported()
    {
        await File.WriteAllBytesAsync(_path, Compress("""{"key":"cart","value":"tea"}"""u8.ToArray()), Token);

        Assert.Equal(0, (await fixture.RunAsAdminAsync("restore", "--file", _path, "--overwrite")).Code);

        Assert.Equal(["tea"], await fixture.Host.GetValuesAsync("cart"));
    }

    [Theory]
    [InlineData]
    [InlineData("--export")]
    public async Task Standard_input_is_decompressed(params string[] options)
    {
        var plain = await BackUpAsync(options);
        using var client = new AdminClient(fixture.Url, null);
        var call = new AdminCommandContext(
            client, [], new Dictionary<string, string>(), TextWriter.Null, TextWriter.Null)
        {
            Streams = new StandardStreams(() => new MemoryStream(Compress(plain)), () => Stream.Null, () => false),
            DefaultDataFolder = fixture.Folder.Path,
        };

        using var input = await BackupInput.OpenAsync(call, "-");

        Assert.Equal(options is [] ? BackupKind.Node : BackupKind.Export, input.Kind);
        var lines = input.ReadLines().Select(line => Encoding.UTF8.GetString(line.Span)).ToList();
        Assert.Equal(File.ReadLines(_path), lines);
    }

    [Fact]
    public async Task Truncated_or_corrupt_gzip_data_is_reported()
    {
        var whole = Compress(await BackUpAsync());
        byte[] wrongChecksum = [.. whole[..^8], (byte)~whole[^8], .. whole[^7..]];
        foreach (var damaged in new[] { whole[..2], whole[..(whole.Length / 2)], whole[..^1], wrongChecksum })
        {
            await File.WriteAllBytesAsync(_path, damaged, Token);

            var (code, output, errors) = await AdminCommandFixture.RunAsync(null, "backup", "--check", _path);

            Assert.Equal((1, ""), (code, output));
            Assert.Contains("gzip data is truncated or corrupt", errors, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Backup_does_not_replace_a_compressed_file_with_plain_text()
    {
        await File.WriteAllBytesAsync(_path, Compress(await BackUpAsync()), Token);

        var error = await Assert.ThrowsAsync<SettingException>(() => fixture.RunAsAdminAsync("backup", "--out", _path));

        Assert.Contains("is compressed", error.Message, StringComparison.Ordinal);
    }

    private static byte[] Compress(byte[] plain)
    {
        using var file = new MemoryStream();
        using (var gzip = new GZipStream(file, CompressionLevel.Fastest))
        {
            gzip.Write(plain);
        }

        return file.ToArray();
    }

    private async Task<byte[]> BackUpAsync(params string[] options)
    {
        Assert.Equal(0, (await fixture.RunAsAdminAsync(["backup", "--out", _path, .. options])).Code);
        return await File.ReadAllBytesAsync(_path, Token);
    }
}
