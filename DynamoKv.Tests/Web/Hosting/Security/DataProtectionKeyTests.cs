using System.Security.Cryptography;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>Tests where the server keeps its ASP.NET Core Data Protection keys.</summary>
public sealed class DataProtectionKeyTests : IDisposable
{
    private const string Secret = "page state";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("data-protection")]
    [SlowData("node-1/data-protection", "node", "--id=node-1")]
    public async Task Keys_are_private_files_in_the_data_folder_and_survive_a_restart(string path, params string[] mode)
    {
        await using var first = Build(mode);
        var payload = GetProtector(first).Protect(Secret);
        await using var second = Build(mode);

        Assert.Equal(Secret, GetProtector(second).Unprotect(payload));
        var keys = new DirectoryInfo(Path.Combine(_folder.Path, path));
        var key = Assert.Single(keys.GetFiles());
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, key.UnixFileMode);
            Assert.Equal(key.UnixFileMode | UnixFileMode.UserExecute, keys.UnixFileMode);
        }
    }

    [Theory]
    [InlineData("--DynamoKv:Storage:Kind=memory")]
    [SlowData("node", "--id=node-1", "--DynamoKv:Storage:Kind=memory")]
    public async Task Keys_stay_in_memory_without_a_data_folder(params string[] mode)
    {
        await using var first = Build(mode);
        var payload = GetProtector(first).Protect(Secret);
        await using var second = Build(mode);

        Assert.Equal(Secret, GetProtector(first).Unprotect(payload));
        Assert.Throws<CryptographicException>(() => GetProtector(second).Unprotect(payload));
        Assert.Empty(Directory.EnumerateFileSystemEntries(_folder.Path));
    }

    [Theory]
    [InlineData("data-protection")]
    [InlineData("data-protection/key-truncated.xml")]
    public async Task Keys_stay_in_memory_if_their_folder_is_unusable(string emptyFile)
    {
        var path = Path.Combine(_folder.Path, emptyFile);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        await File.WriteAllTextAsync(path, "", TestContext.Current.CancellationToken);
        await using var app = Build([]);

        Assert.Equal(Secret, GetProtector(app).Unprotect(GetProtector(app).Protect(Secret)));
    }

    private static IDataProtector GetProtector(WebApplication app) =>
        app.Services.GetRequiredService<IDataProtectionProvider>().CreateProtector("test");

    private WebApplication Build(string[] mode) =>
        DynamoKvServer.Build([.. CommandLine.ParseArguments([.. mode, $"--data={_folder.Path}"]).Arguments]);
}
