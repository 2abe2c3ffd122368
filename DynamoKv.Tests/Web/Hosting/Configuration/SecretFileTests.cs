// Tests settings that are read from secret files, and the errors for invalid configuration files and values.
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Hosting.Configuration;

public sealed class SecretFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Reads_a_setting_from_a_secret_file_unless_the_command_line_overrides_it()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "DynamoKv__Limits__MaxWebSocketReaders"), "7\n", TestContext.Current.CancellationToken);
        await using var app = DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"]);
        Assert.Equal(7, app.Services.GetRequiredService<ServerOptions>().Limits.MaxWebSocketReaders);
        await using var other = DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}", "--DynamoKv:Limits:MaxWebSocketReaders=8"]);
        Assert.Equal(8, other.Services.GetRequiredService<ServerOptions>().Limits.MaxWebSocketReaders);
    }

    [Fact]
    public async Task Strips_the_BOM_and_CRLF_from_a_secret_file()
    {
        var path = Path.Combine(_folder.Path, "Kestrel__Password");
        await File.WriteAllTextAsync(path, " open sesame \r\n", new UTF8Encoding(encoderShouldEmitUTF8Identifier: true), TestContext.Current.CancellationToken);
        await using var app = DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"]);
        Assert.Equal(" open sesame ", app.Configuration["Kestrel:Password"]);

        await File.WriteAllTextAsync(path, "\u00E4", Encoding.Latin1, TestContext.Current.CancellationToken);
        var error = Assert.Throws<SettingException>(() => DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"]));
        Assert.Contains(path, error.Message, StringComparison.Ordinal);
        Assert.Matches("line 1, column 1.*0xE4.*as UTF-8", error.Message);
    }

    [Fact]
    public async Task Rejects_a_Latin1_settings_file_but_accepts_UTF16()
    {
        var path = Path.Combine(_folder.Path, "appsettings.json");
        await File.WriteAllTextAsync(path, "{\"Rack\":\"K\u00E4se\"}", Encoding.Latin1, TestContext.Current.CancellationToken);
        var configuration = new ConfigurationBuilder().AddJsonFile(path, optional: false);
        var error = Assert.Throws<SettingException>(() => SettingsFileReader.ValidateEncodings(configuration));
        Assert.Contains(path, error.Message, StringComparison.Ordinal);
        Assert.Matches("UTF-8.*0xE4", error.Message);

        await File.WriteAllTextAsync(path, "{\"Rack\":\"K\u00E4se\"}", Encoding.Unicode, TestContext.Current.CancellationToken);
        SettingsFileReader.ValidateEncodings(configuration);
        Assert.Equal("K\u00E4se", configuration.Build()["Rack"]);
    }

    [Fact]
    public void Reports_a_missing_HTTPS_certificate_before_writing_any_data()
    {
        string[] arguments = ["node", "--id=node-1", "--node-port=0", "--urls=https://127.0.0.1:5390",
            $"--data={_folder.Path}", "--Kestrel:Certificates:Default:Path=/nowhere/node.pem"];
        Assert.Contains(
            "/nowhere/node.pem",
            Assert.Throws<SettingException>(
                () => DynamoKvServer.ValidateStartup([.. CommandLine.ParseArguments(arguments).Arguments])).Message,
            StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public void Rejects_an_invalid_log_level_and_lists_the_valid_levels() => Assert.Matches(
        "'Warning[.]'.*Logging:LogLevel:Default.*one of: Trace, ",
        Assert.Throws<SettingException>(() => DynamoKvServer.Build(["--Logging:LogLevel:Default=Warning."])).Message);

    [Fact]
    public void Reports_a_missing_secrets_folder() => Assert.Contains(
        "/nowhere/secrets", Assert.Throws<SettingException>(() => DynamoKvServer.Build(["--DYNAMOKV_SECRETS=/nowhere/secrets"])).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("cluster-secret")]
    [InlineData("token")]
    public async Task Rejects_a_misnamed_secret_file_without_revealing_its_content(string name)
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, name), "a-secret-that-would-not-count", TestContext.Current.CancellationToken);
        var message = Assert.Throws<SettingException>(() => DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"])).Message;
        Assert.Contains(name, message, StringComparison.Ordinal);
        Assert.DoesNotContain("would-not-count", message, StringComparison.Ordinal);

        File.Move(Path.Combine(_folder.Path, name), Path.Combine(_folder.Path, "ignore." + name));
        await using var app = DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"]);
    }

    [Fact]
    public async Task Rejects_a_secret_file_for_an_unknown_setting()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "DynamoKv__Nonsense"), "1", TestContext.Current.CancellationToken);
        Assert.Contains("DynamoKv:Nonsense", Assert.Throws<SettingException>(() => DynamoKvServer.Build([$"--DYNAMOKV_SECRETS={_folder.Path}"])).Message, StringComparison.Ordinal);
    }
}
