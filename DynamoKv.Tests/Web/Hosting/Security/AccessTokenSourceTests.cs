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
        Assert.Contains("Remove it from the environment, ", error.Message, StringComparison.Ordinal);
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

    [Fact]
    public void Following_the_advice_never_activates_a_revoked_or_replaced_token()
    {
        // In order of precedence. Each source lacks the setting, leaves it empty, or holds a hash of its own.
        string[] sources = ["appsettings.json", "the environment", "the folder", "the command line"];
        var cases = sources.Aggregate<string, IEnumerable<string?[]>>(
            [[]],
            (all, source) => all.SelectMany(_ => new[] { null, "", source }, string?[] (row, one) => [.. row, one]));
        var refused = cases.Where(tokens => Record.Exception(() => ReadSources(tokens)) is not null).ToList();

        Assert.NotEmpty(refused);
        Assert.All(refused, tokens =>
        {
            var error = Assert.Throws<SettingException>(() => ReadSources(tokens));
            var advice = error.Message.Split("Remove it from")[1];
            var named = sources.Where(source => advice.Contains(source, StringComparison.Ordinal)).ToList();
            Assert.Empty(named.Except(tokens));

            var after = ReadSources([.. tokens.Select(token => named.Contains(token!) ? null : token)]);

            // A file that is empty or has another hash also revokes the token of the command line.
            var mayStay = tokens[2] is not null && tokens[3] is not null ? null : tokens.Last(one => one is not null);
            Assert.All(sources.Where(token => token != mayStay), token => Assert.Null(after.Find(token)));
        });
    }

    // Like the host, this adds the command line both before and after the folder.
    private AccessTokens ReadSources(string?[] tokens)
    {
        var hashes = Array.ConvertAll(tokens, token => string.IsNullOrEmpty(token) ? token : TokenFolder.Hash(token));
        using var program = new TemporaryFolder();
        var path = Path.Combine(program.Path, "appsettings.json");
        File.WriteAllText(path, hashes[0] is null ? "{}" : $$"""{ "{{HashSetting}}": "{{hashes[0]}}" }""");
        _folder.Remove(7);
        if (hashes[2] is { } inFile)
        {
            _folder.Write(7, "Sha256", inFile);
        }

        var prefix = $"TEST_{Guid.NewGuid():N}_";
        Environment.SetEnvironmentVariable(prefix + HashSetting, hashes[1]);
        try
        {
            string[] arguments =
                hashes[3] is null ? [_folder.Option] : [_folder.Option, $"--{HashSetting}={hashes[3]}"];
            using var configuration = new ConfigurationManager();
            configuration.AddJsonFile(path).AddEnvironmentVariables(prefix).AddCommandLine(arguments);
            SecretFiles.AddTo(configuration);
            configuration.AddCommandLine(arguments);
            return OptionsReader.Read(configuration).Tokens;
        }
        finally
        {
            Environment.SetEnvironmentVariable(prefix + HashSetting, null);
        }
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
