// Settings in files.
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Hosting;

public sealed class SecretFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_file_is_a_setting_without_its_last_line_end()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "DynamoKv__Limits__MaxWebSocketReaders"), "7\n", TestContext.Current.CancellationToken);
        await using var app = DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"]);
        Assert.Equal(7, app.Services.GetRequiredService<ServerOptions>().Limits.MaxWebSocketReaders);
        await using var other = DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}", "--DynamoKv:Limits:MaxWebSocketReaders=8"]);
        Assert.Equal(8, other.Services.GetRequiredService<ServerOptions>().Limits.MaxWebSocketReaders);
    }

    [Fact]
    public async Task A_mark_and_a_line_end_of_windows_are_no_part_of_a_secret()
    {
        var path = Path.Combine(_folder.Path, "Kestrel__Password");
        await File.WriteAllTextAsync(path, " open sesame \r\n", new UTF8Encoding(encoderShouldEmitUTF8Identifier: true), TestContext.Current.CancellationToken);
        await using var app = DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"]);
        Assert.Equal(" open sesame ", app.Configuration["Kestrel:Password"]);

        await File.WriteAllTextAsync(path, "\u00E4", Encoding.Latin1, TestContext.Current.CancellationToken);
        var refusal = Assert.Throws<SettingException>(() => DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"]));
        Assert.Contains(path, refusal.Message, StringComparison.Ordinal);
        Assert.Matches("line 1, column 1.*0xE4.*as UTF-8", refusal.Message);
    }

    [Fact]
    public async Task A_settings_file_in_another_encoding_is_named()
    {
        var path = Path.Combine(_folder.Path, "appsettings.json");
        await File.WriteAllTextAsync(path, "{\"Rack\":\"K\u00E4se\"}", Encoding.Latin1, TestContext.Current.CancellationToken);
        var configuration = new ConfigurationBuilder().AddJsonFile(path, optional: false);
        var refusal = Assert.Throws<SettingException>(() => SettingFiles.Check(configuration));
        Assert.Contains(path, refusal.Message, StringComparison.Ordinal);
        Assert.Matches("UTF-8.*0xE4", refusal.Message);

        await File.WriteAllTextAsync(path, "{\"Rack\":\"K\u00E4se\"}", Encoding.Unicode, TestContext.Current.CancellationToken);
        SettingFiles.Check(configuration);
        Assert.Equal("K\u00E4se", configuration.Build()["Rack"]);
    }

    [Fact]
    public void Https_without_its_certificate_is_one_sentence_before_anything_is_written()
    {
        string[] words = ["node", "--id=node-1", "--node-port=0", "--urls=https://127.0.0.1:5390", $"--data={_folder.Path}", "--Kestrel:Certificates:Default:Path=/nowhere/node.pem"];
        Assert.Contains("/nowhere/node.pem", Assert.Throws<SettingException>(() => DynamoKvServer.Check([.. CommandLine.Read(words).Arguments])).Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public void A_level_of_the_log_that_is_none_is_one_sentence() => Assert.Matches(
        "'Warning[.]'.*Logging:LogLevel:Default.*one of: Trace, ",
        Assert.Throws<SettingException>(() => DynamoKvServer.Build(["--Logging:LogLevel:Default=Warning."])).Message);

    [Fact]
    public void A_folder_that_is_not_there_is_named() => Assert.Contains(
        "/nowhere/secrets", Assert.Throws<SettingException>(() => DynamoKvServer.Build(["--DYNAMOKV_SECRETS=/nowhere/secrets"])).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("cluster-secret")]
    [InlineData("token")]
    public async Task A_file_that_is_named_after_no_setting_is_refused_by_its_name(string name)
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, name), "a-secret-that-would-not-count", TestContext.Current.CancellationToken);
        var refused = Assert.Throws<SettingException>(() => DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"])).Message;
        Assert.Contains(name, refused, StringComparison.Ordinal);
        Assert.DoesNotContain("would-not-count", refused, StringComparison.Ordinal);

        File.Move(Path.Combine(_folder.Path, name), Path.Combine(_folder.Path, "ignore." + name));
        await using var app = DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"]);
    }

    [Fact]
    public async Task A_file_that_is_no_setting_is_refused_as_any_other()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "DynamoKv__Nonsense"), "1", TestContext.Current.CancellationToken);
        Assert.Contains("DynamoKv:Nonsense", Assert.Throws<SettingException>(() => DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"])).Message, StringComparison.Ordinal);
    }
}
