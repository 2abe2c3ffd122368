using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Security;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>Tests that a server starts only if each token's hash has one source.</summary>
public sealed class AccessTokenSourceTests : IDisposable
{
    private const string HashSetting = "DynamoKv:Security:Tokens:7:Sha256";

    private readonly TokenFolder _folder = new TokenFolder().Add(0, "first", "read").Add(7, "second", "read");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("second")]
    [InlineData("another")]
    [InlineData("")]
    public void A_file_must_not_override_a_hash_in_the_environment(string token)
    {
        _folder.Write(7, "Sha256", token.Length == 0 ? "" : TokenFolder.Hash(token));

        var error = Assert.Throws<SettingException>(() => ReadWithVariable("Sha256", TokenFolder.Hash("second")));

        Assert.Matches($"{HashSetting} is in both the environment and the folder", error.Message);
        Assert.DoesNotContain(TokenFolder.Hash("second"), error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Sha256", " ")]
    [InlineData("Name", "operator")]
    [InlineData("Scopes", "read,write,admin")]
    public void The_environment_may_have_everything_but_a_hash(string field, string value) =>
        Assert.NotNull(ReadWithVariable(field, value).Find("second"));

    [Fact]
    public void The_command_line_must_not_override_a_hash_in_a_file()
    {
        var error = Assert.Throws<SettingException>(
            () => DynamoKvServer.Build([_folder.Option, $"--{HashSetting}={TokenFolder.Hash("another")}"]));

        Assert.Contains("the command line", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_must_not_override_a_hash_in_a_settings_file()
    {
        using var program = new TemporaryFolder();
        var path = Path.Combine(program.Path, "appsettings.json");
        File.WriteAllText(path, $$"""{ "{{HashSetting}}": "{{TokenFolder.Hash("another")}}" }""");

        var error = Assert.Throws<SettingException>(() => Read(configuration => configuration.AddJsonFile(path)));

        Assert.Contains("appsettings.json and the folder", error.Message, StringComparison.Ordinal);
    }

    // The prefix hides the variable from the servers of other tests.
    private AccessTokens ReadWithVariable(string field, string value)
    {
        var prefix = $"TEST_{Guid.NewGuid():N}_";
        var name = $"{prefix}DynamoKv__Security__Tokens__7__{field}";
        Environment.SetEnvironmentVariable(name, value);
        try
        {
            return Read(configuration => configuration.AddEnvironmentVariables(prefix));
        }
        finally
        {
            Environment.SetEnvironmentVariable(name, null);
        }
    }

    private AccessTokens Read(Action<IConfigurationBuilder> addSource)
    {
        using var configuration = new ConfigurationManager();
        configuration.AddCommandLine([_folder.Option]);
        addSource(configuration);
        SecretFiles.AddTo(configuration);
        return OptionsReader.Read(configuration).Tokens;
    }
}
