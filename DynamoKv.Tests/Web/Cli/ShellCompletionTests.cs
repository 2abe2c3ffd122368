namespace DynamoKv.Tests.Cli;

/// <summary>Tests the suggestions that the [suggest] directive prints for a partial command line.</summary>
public sealed class ShellCompletionTests
{
    [Theory]
    [InlineData("clu", "cluster")]
    [InlineData("dynamokv admin st", "status restore")]
    [InlineData("admin plan jo", "join")]
    [InlineData("node --id a --dur", "--durability")]
    [InlineData("node --durability ", "full normal")]
    [InlineData("run a.yaml --logs ", "gzip none plain")]
    [InlineData("run a.yaml --logs=gz", "gzip")]
    [InlineData("run a.yaml --seed x --logs gzip --res", "--resume")]
    [InlineData("check a.csv --format j", "jepsen")]
    [InlineData("check a.csv --only linear", "linearizable")]
    [InlineData("experiment pbs-table-4", "pbs-table-4")]
    [InlineData("tes", "test")]
    [InlineData("test --runs 5 --rep", "--replay")]
    [InlineData("admin --ur", "")]
    [InlineData("run --out a --cell \"r = 1", "")]
    [InlineData("run --out a --logs:x", "")]
    public async Task Completes_commands_options_and_values(string line, string expected)
    {
        Assert.Equal(expected, await SuggestAsync("[suggest]", line));
        Assert.Equal(expected, await SuggestAsync($"[suggest:{line.Length}]", line));
    }

    [Theory]
    [InlineData("[suggest:3]", "clu --nodes 3", "cluster")]
    [InlineData("[suggest:99]", "node --durability", "full normal")]
    public async Task Completes_the_argument_at_the_cursor_position(string directive, string line, string expected) =>
        Assert.Equal(expected, await SuggestAsync(directive, line));

    private static async Task<string> SuggestAsync(string directive, string line) =>
        (await CliRunner.RunAndGetOutputAsync(directive, line)).ReplaceLineEndings(" ").Trim();
}
