using DynamoKv.Tests.Hosting.Telemetry;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Access;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>Tests which tokens are valid after a change to the secrets folder, and what the server logs.</summary>
public sealed class AccessTokenReloadTests : IDisposable
{
    private const string Section = "--DynamoKv:Security:Tokens";

    private readonly TokenFolder _folder = new TokenFolder().Add(0, "first", "read,write").Add(1, "second", "read");
    private readonly RecordingLoggerProvider _log = new();
    private readonly ConfigurationManager _configuration = new();
    private readonly LoggerFactory _logs = new();
    private AccessTokens _tokens = new([]);
    private AccessTokenReloader? _reloader;

    public void Dispose()
    {
        _logs.Dispose();
        _log.Dispose();
        _configuration.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("Sha256", null)]
    [InlineData("Sha256", "")]
    [InlineData("Sha256", " \t")]
    [InlineData("Sha256", "a7937b64b8caa58f")]
    [InlineData("Sha256", "0000000000000000000000000000000000000000000000000000000000000000")]
    [InlineData("Scopes", null)]
    [InlineData("Scopes", "")]
    [InlineData("Scopes", "read,rite")]
    public void A_removed_or_invalid_file_revokes_only_its_own_token(string field, string? content)
    {
        Start();
        var (first, second) = (_tokens.Find("first")!, _tokens.Find("second"));
        _folder.Remove(0, field);
        if (content is not null)
        {
            _folder.Write(0, field, content);
        }

        Reload();

        Assert.Null(_tokens.Find("first"));
        Assert.Equal(AccessScope.None, first.Scopes);
        Assert.Same(second, _tokens.Find("second"));
    }

    [Fact]
    public void An_invalid_token_does_not_delay_other_changes()
    {
        Start();
        _folder.Add(2, "third", "everything").Add(3, "fourth", "metrics").Remove(0);

        Reload();

        Assert.Equal(["token 1", "token 3"], _tokens.Current.Select(token => token.Name));
        Assert.Single(FindLogs("Tokens:2:Scopes"));
    }

    [Fact]
    public void An_unreadable_file_revokes_its_token()
    {
        Start();
        File.WriteAllBytes(_folder.GetFile(0, "Sha256"), [0xE4]);

        Reload();

        Assert.Equal(["token 1"], _tokens.Current.Select(token => token.Name));
        Assert.Single(FindLogs("Cannot read a token file"));
    }

    [Fact]
    public void Revoking_the_last_token_refuses_every_token_and_warns_once()
    {
        Start();
        Array.ForEach(Directory.GetFiles(_folder.Path), File.Delete);

        Reload();
        Reload();

        Assert.False(_tokens.IsAuthenticationDisabled);
        Assert.Empty(_tokens.Current);
        Assert.Single(FindLogs("refuses every token"));

        _folder.Add(5, "new", "admin");
        Reload();
        Assert.Equal(AccessScope.Admin, _tokens.Find("new")?.Scopes);
    }

    [Fact]
    public void The_tokens_stay_valid_while_the_folder_cannot_be_read()
    {
        Start();
        Directory.Move(_folder.Path, _folder.Path + "-moved");

        Reload();
        Reload();

        Assert.Equal(2, _tokens.Current.Count());
        Assert.Single(FindLogs("The current access tokens stay valid"));
    }

    [Fact]
    public void The_command_line_overrides_a_changed_file()
    {
        Start(above: [$"{Section}:1:Scopes=metrics"]);
        _folder.Write(1, "Scopes", "admin");

        Reload();

        Assert.Equal(AccessScope.Metrics, _tokens.Find("second")?.Scopes);
    }

    [Fact]
    public void A_removed_file_does_not_uncover_a_lower_setting()
    {
        Start(below: [$"{Section}:1:Scopes=admin"]);
        _folder.Remove(1, "Scopes");

        Reload();

        Assert.Equal(["token 0"], _tokens.Current.Select(token => token.Name));
    }

    [Theory]
    [InlineData(true, "")]
    [InlineData(true, "added later")]
    [InlineData(false, "added later")]
    public void A_new_file_for_a_token_of_another_source_revokes_both(bool isBelow, string token)
    {
        string[] other = [$"{Section}:2:Sha256={TokenFolder.Hash("other")}", $"{Section}:2:Scopes=read"];
        Start(below: isBelow ? other : [], above: isBelow ? [] : other);
        Assert.NotNull(_tokens.Find("other"));

        _folder.Write(2, "Sha256", token.Length == 0 ? "" : TokenFolder.Hash(token));
        Reload();
        Assert.Equal(["token 0", "token 1"], _tokens.Current.Select(valid => valid.Name));
        Assert.Matches("Remove it from the command line, .*refuse to start", Assert.Single(_reloader!.Problems));

        _folder.Remove(2);
        Reload();
        Assert.Null(_tokens.Find("other"));
        Assert.Contains("restart will activate", Assert.Single(_reloader.Problems), StringComparison.Ordinal);
    }

    [Fact]
    public void A_server_that_started_without_tokens_asks_for_a_restart()
    {
        Array.ForEach(Directory.GetFiles(_folder.Path), File.Delete);
        Start();
        _folder.Add(0, "first", "read");

        Reload();

        Assert.True(_tokens.IsAuthenticationDisabled);
        Assert.Single(FindLogs("Restart the server to require tokens"));
    }

    [Fact]
    public void A_token_that_moves_to_another_index_keeps_its_sessions()
    {
        Start();
        var ended = _tokens.Find("first")!.WatchForLoss(AccessScope.Read);
        _folder.Add(7, "first", "read").Remove(0);

        Reload();

        Assert.False(ended.IsCancellationRequested);
        Assert.Equal("token 7", _tokens.Find("first")?.Name);
    }

    [Fact]
    public void Each_change_is_logged_once_and_without_secrets()
    {
        Start();
        Reload();
        Assert.Empty(_log.Messages);
        _folder.Write(0, "Sha256", "the token itself");

        Reload();
        Reload();

        Assert.Single(FindLogs("Reloaded the access tokens. Revoked: 'token 0' (read write). Valid: 'token 1' (read)."));
        Assert.All(
            ["the token itself", TokenFolder.Hash("first"), TokenFolder.Hash("second")],
            secret => Assert.Empty(FindLogs(secret)));
    }

    [Theory]
    [InlineData("")]
    [InlineData(" ")]
    [InlineData("\r")]
    [InlineData("\t\n \u00a0")]
    [InlineData("\ufeff")]
    public void A_blank_file_means_the_same_at_the_next_start(string content)
    {
        _folder.Add(2, "third", "admin");
        Start();
        Array.ForEach(["Sha256", "Scopes"], field => _folder.Write(0, field, content));
        _folder.Write(1, "Sha256", content);
        _folder.Write(2, "Name", content);

        Reload();

        Assert.Empty(_reloader!.Problems);
        using var next = new ConfigurationManager();
        next.AddCommandLine([_folder.Option]);
        SecretFiles.AddTo(next);
        Assert.All(
            [_tokens, OptionsReader.Read(next).Tokens],
            tokens => Assert.Equal("token 2", Assert.Single(tokens.Current).Name));
    }

    [Fact]
    public void A_new_file_for_another_setting_is_not_a_problem()
    {
        Start();
        File.WriteAllText(Path.Combine(_folder.Path, "DynamoKv__Security__PreviousClusterSecret"), "");
        File.WriteAllText(Path.Combine(_folder.Path, "PORT"), "1");

        Reload();

        Assert.Empty(_log.Messages);
    }

    [Theory]
    [InlineData("DynamoKv__Security__Tokens__0__Sha256.bak")]
    [InlineData("DynamoKv__Security__RevokedTokens__0__Sha256")]
    [InlineData("revoked")]
    public void A_renamed_hash_is_revoked_and_its_new_name_is_reported(string name)
    {
        Start();
        File.Move(_folder.GetFile(0, "Sha256"), Path.Combine(_folder.Path, name));

        Reload();

        Assert.Null(_tokens.Find("first"));
        Assert.Single(FindLogs($"{name} does not match a setting"));
    }

    private void Start(string[]? below = null, string[]? above = null)
    {
        _configuration.AddCommandLine([_folder.Option, .. below ?? []]);
        SecretFiles.AddTo(_configuration);
        _configuration.AddCommandLine(above ?? []);
        _logs.AddProvider(_log);
        _tokens = OptionsReader.Read(_configuration).Tokens;
        _reloader = new(_tokens, _configuration, _logs);
    }

    private void Reload() => _reloader!.Reload();

    private string[] FindLogs(string text) =>
        [.. _log.Messages.Where(message => message.Contains(text, StringComparison.OrdinalIgnoreCase))];
}
