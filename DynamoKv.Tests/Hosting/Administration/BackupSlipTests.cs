// Slips that would cost a good backup, or restore one where no node looks.
using DynamoKv.Tests.Api;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Tests.Hosting.Administration;

public sealed class BackupSlipTests(AdminBench bench) : IClassFixture<AdminBench>
{
    private const string Export = """{"key":"cart","value":"milk"}""";

    private readonly string _file = Path.Combine(bench.Folder.Path, Path.GetRandomFileName());

    [Theory]
    [InlineData(Export, "an export")]
    [InlineData("{\"dynamokv_backup\":1,\"node\":\"node-2\"}\na row\nthe end", "a backup of node-2")]
    public async Task What_is_of_another_kind_or_node_is_kept_beside_the_new_file(string older, string what)
    {
        await File.WriteAllTextAsync(_file, older, TestContext.Current.CancellationToken);

        var first = await bench.AdminAsync("backup", "--out", _file);
        var second = await bench.AdminAsync("backup", "--out", _file);

        Assert.Equal(0, first.Code);
        Assert.Contains($"is {what}", first.Errors, StringComparison.Ordinal);
        Assert.Contains($"{_file}.previous", first.Errors, StringComparison.Ordinal);
        Assert.Equal((0, ""), (second.Code, second.Errors));
        Assert.Equal(older.Split('\n'), File.ReadLines($"{_file}.previous"));
    }

    [Fact]
    public async Task An_empty_cluster_does_not_cost_the_last_rows_however_often_it_is_backed_up()
    {
        using var server = new ServerFixture();
        server.UseKestrel(0);
        server.StartServer();
        await File.WriteAllTextAsync(_file, Export, TestContext.Current.CancellationToken);
        string[] words = ["backup", "--export", "--out", _file, "--url", server.ClientOptions.BaseAddress.GetLeftPart(UriPartial.Authority)];

        var first = await AdminBench.RunAsync(null, words);
        await AdminBench.RunAsync(null, words);

        Assert.Contains("the new file is empty", first.Errors, StringComparison.Ordinal);
        Assert.Equal([Export], File.ReadLines($"{_file}.previous"));
    }

    [Fact]
    public async Task A_folder_is_no_place_for_one_node_s_backup()
    {
        var refused = await Assert.ThrowsAsync<SettingException>(() => bench.AdminAsync("backup", "--out", bench.Data));

        Assert.Matches("is a folder.*--all", refused.Message);
    }

    [Fact]
    public async Task A_restore_makes_no_second_database_below_the_first()
    {
        var own = Path.Combine(bench.Data, "node-1");
        await bench.AdminAsync("backup", "--out", _file);

        var refused = await Assert.ThrowsAsync<SettingException>(
            () => AdminBench.RunAsync(null, "restore", "--file", _file, "--id", "node-1", "--data", own));

        Assert.StartsWith($"{own} is the folder of a single node", refused.Message, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Path.Combine(own, "node-1")));
    }
}
