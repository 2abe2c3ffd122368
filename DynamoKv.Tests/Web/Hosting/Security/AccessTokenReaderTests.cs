// Tests how access tokens are read from the configuration.
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Access;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Hosting.Security;

public sealed class AccessTokenReaderTests
{
    private static readonly string TokenHash = Convert.ToHexStringLower(AccessToken.ComputeHash("secret"));

    [Fact]
    public void Finds_a_configured_token_by_its_hash()
    {
        var tokens = ReadTokens(("0:Sha256", TokenHash), ("0:Scopes", "read,chaos"), ("0:Name", "ops"));

        Assert.False(tokens.IsAuthenticationDisabled);
        Assert.Equal(("ops", AccessScope.Read | AccessScope.Chaos), (tokens.Find("secret")!.Name, tokens.Find("secret")!.Scopes));
        Assert.Equal("ops", tokens.Find("secret")!.ToString());
        Assert.All(new[] { null, "", "Secret", "secret ", new string('s', 600) }, text => Assert.Null(tokens.Find(text)));
    }

    [Fact]
    public void Tokens_keep_their_scopes_and_default_names_when_others_are_revoked()
    {
        var tokens = ReadTokens(
            ("1:Sha256", ""), ("10:Sha256", Convert.ToHexString(AccessToken.ComputeHash("other"))),
            ("10:Scopes", "write"), ("2:Sha256", TokenHash), ("2:Scopes", "read"));

        Assert.Equal(("token 2", AccessScope.Read), (tokens.Find("secret")!.Name, tokens.Find("secret")!.Scopes));
        Assert.Equal(("token 10", AccessScope.Write), (tokens.Find("other")!.Name, tokens.Find("other")!.Scopes));
    }

    [Fact]
    public void A_token_without_a_hash_is_revoked()
    {
        var tokens = ReadTokens(("0:Name", "ops"), ("0:Scopes", "admin"), ("1:Sha256", TokenHash), ("1:Scopes", "read"));

        Assert.Equal(("token 1", AccessScope.Read), (tokens.Find("secret")!.Name, tokens.Find("secret")!.Scopes));
        Assert.Null(tokens.Find(""));
    }

    [Fact]
    public void Losing_the_only_hash_does_not_disable_authentication()
    {
        var error = Assert.Throws<SettingException>(() => ReadTokens(("3:Name", "ops"), ("3:Scopes", "admin")));

        Assert.Contains("Tokens:3:Sha256", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Authentication_is_disabled_when_no_tokens_are_configured() => Assert.True(ReadTokens().IsAuthenticationDisabled);

    [Theory]
    [InlineData("0:Sha256", "secret", "64 hexadecimal digits")]
    [InlineData("0:Scopes", "", "read, write, admin, chaos and metrics")]
    [InlineData("0:Scopes", "root", "read, write, admin, chaos and metrics")]
    [InlineData("1:Sha256", "lonely", "Tokens:1:Scopes")]
    [InlineData("7:Sha256", "gap", "Tokens:7:Scopes")]
    [InlineData("100:Name", "too far", "Unknown setting DynamoKv:Security:Tokens:100:Name")]
    public void Error_for_an_invalid_token_setting_does_not_reveal_the_token_or_its_hash(string name, string value, string expected)
    {
        var settings = new Dictionary<string, string> { ["0:Sha256"] = TokenHash, ["0:Scopes"] = "read", [name] = value };

        var error = Assert.Throws<SettingException>(() => ReadTokens([.. settings.Select(setting => (setting.Key, setting.Value))]));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(TokenHash, error.Message, StringComparison.Ordinal);
    }

    private static AccessTokens ReadTokens(params (string Name, string Value)[] settings) => OptionsReader.Read(new ConfigurationBuilder()
        .AddInMemoryCollection(settings.Select(setting => KeyValuePair.Create("DynamoKv:Security:Tokens:" + setting.Name, (string?)setting.Value)))
        .Build()).Tokens;
}
