// Tests full, partial and prefix exports of a cluster's live data.
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Disables parallel test execution, because exporting a 13 MiB row can time out under load.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class ClusterExportCollection
{
    public const string Name = "cluster exports";
}

[Collection(ClusterExportCollection.Name)]
public sealed class ClusterExportTests
{
    [Slow]
    [Fact]
    public async Task Export_fails_while_too_many_members_are_down_unless_partial_is_set()
    {
        using var server = new ServerFixture();
        server.UseKestrel(0);
        server.StartServer();
        await server.PutAsync("/api/v1/data/cart?w=3", new { value = "milk" });
        foreach (var node in server.Runs.Main.Ring.PreferenceListOf(Key.Of("cart"), 2))
        {
            server.Runs.Main.Controls!.Apply(new CrashAction(node, CrashLoss.Memory));
        }

        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "all.ndjson");
        var url = server.ClientOptions.BaseAddress.GetLeftPart(UriPartial.Authority);
        string[] arguments = ["backup", "--export", "--out", file, "--url", url];

        var refused = await AdminCommandFixture.RunAsync(null, arguments);
        var partial = await AdminCommandFixture.RunAsync(null, [.. arguments, "--partial"]);

        Assert.Equal((1, 0), (refused.Code, partial.Code));
        Assert.Matches("^., . are not responding.* --partial ", refused.Errors);
        Assert.Contains("Only 3 of 5 members", partial.Errors, StringComparison.Ordinal);
        Assert.Contains("\"key\":\"cart\"", await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken), StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Export_matches_the_key_prefix_literally()
    {
        using var server = new ServerFixture();
        server.UseKestrel(0);
        server.StartServer();
        await server.PutAsync($"/api/v1/data/{Uri.EscapeDataString("a&b+ ü#1")}", new { value = "milk" });
        await server.PutAsync("/api/v1/data/apple", new { value = "red" });
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "some.ndjson");
        var url = server.ClientOptions.BaseAddress.GetLeftPart(UriPartial.Authority);

        var done = await AdminCommandFixture.RunAsync(null, "backup", "--export", "--partial", "--prefix", "a&b+ ü#", "--out", file, "--url", url);
        var noMatch = await AdminCommandFixture.RunAsync(null, "backup", "--export", "--prefix", "a*", "--out", file, "--url", url);

        Assert.Equal((0, 1), (done.Code, noMatch.Code));
        Assert.StartsWith("No key starts with 'a*'", noMatch.Errors, StringComparison.Ordinal);
        Assert.Contains("milk", Assert.Single(File.ReadLines(file)), StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Export_fails_on_a_row_too_large_to_restore_unless_partial_is_set()
    {
        using var server = new ServerFixture();
        server.UseKestrel(0);
        server.StartServer();
        var context = (await server.PutAsync("/api/v1/data/films?w=3", new { value = "none" }))["context"].GetString()!;
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "all.ndjson");
        var url = server.ClientOptions.BaseAddress.GetLeftPart(UriPartial.Authority);
        string[] export = ["backup", "--export", "--prefix", "films", "--out", file, "--url", url];
        await AdminCommandFixture.RunAsync(null, export);
        foreach (var number in Enumerable.Range(1, 13))
        {
            // Use letters, because the run's saved scenario escapes each control character.
            using var film = new ByteArrayContent([.. Enumerable.Repeat((byte)('a' + number), 1 << 20)]);
            await server.SendAsync(HttpMethod.Put, "/api/v1/data/films?w=3", film, ("X-Dynamo-Context", context));
        }

        var (code, _, errors) = await AdminCommandFixture.RunAsync(null, export);

        Assert.Equal(1, code);
        Assert.Matches("'restore' .*\"films\".* 16 MiB", errors);
        Assert.Contains("\"value\":\"none\"", Assert.Single(File.ReadLines(file)), StringComparison.Ordinal);
        Assert.Equal([file], Directory.GetFiles(folder.Path));

        await server.PutAsync("/api/v1/data/films-seen", new { value = "two" });
        var partial = await AdminCommandFixture.RunAsync(null, [.. export, "--partial"]);

        Assert.Equal(0, partial.Code);
        Assert.Equal(1, (await AdminCommandFixture.RunAsync(null, "backup", "--check", file)).Code);
        Assert.Matches("^Skipped the key \"films\".* 16 MiB", partial.Errors);
        Assert.Contains("\"films-seen\"", Assert.Single(File.ReadLines(file)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_prefix_option_does_not_apply_to_all()
    {
        var refused = await Assert.ThrowsAsync<SettingException>(
            () => AdminCommandFixture.RunAsync(null, "backup", "--all", "--out", "x", "--prefix=cart"));

        Assert.StartsWith("--prefix requires --export", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--prefix --out x", "--prefix requires a value")]
    [InlineData("--out no-such-folder/x", "no-such-folder' does not exist.*--out")]
    public async Task Export_reports_a_missing_option_value_or_output_folder(string arguments, string pattern)
    {
        var refused = await Assert.ThrowsAsync<SettingException>(() => AdminCommandFixture.RunAsync(null, ["backup", "--export", .. arguments.Split(' ')]));

        Assert.Matches(pattern, refused.Message);
    }
}
