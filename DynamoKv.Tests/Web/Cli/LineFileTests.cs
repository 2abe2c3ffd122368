using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Tests.Hosting.Chaos;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests the limit on the length of a line in the files that commands read.</summary>
public sealed class LineFileTests : IDisposable
{
    private const int Mebibyte = 1 << 20;

    private readonly TemporaryFolder _folder = new();

    private string FilePath => Path.Combine(_folder.Path, "file");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(16_384, 512)]
    [InlineData(256, 64)]
    public void The_limit_is_512_MiB_or_a_quarter_of_the_memory(long memory, int expected) =>
        Assert.Equal(expected * Mebibyte, LineFile.GetMaxLineBytes(memory * Mebibyte));

    [Fact]
    public void A_line_past_the_limit_is_refused_before_its_end_is_read()
    {
        var bytes = Encoding.UTF8.GetBytes($"{new string('a', Mebibyte)}\n{new string('b', 8 * Mebibyte)}\n");
        using var stream = new PositionAtCloseStream(bytes);

        var error = Assert.Throws<LineTooLongException>(() => LineFile.Read(stream, "file", Mebibyte).ToList());

        Assert.StartsWith("Line 2 of file exceeds the 1 MiB limit.", error.Message, StringComparison.Ordinal);
        Assert.InRange(stream.PositionAtClose, 2 * Mebibyte, 3 * Mebibyte);
    }

    [Theory]
    [InlineData("\n", "utf-8")]
    [InlineData("\r\n", "utf-8")]
    [InlineData("\r", "utf-8")]
    [InlineData("\r\n", "utf-16")]
    public void Reads_every_line_ending_and_counts_blank_lines(string end, string encoding)
    {
        File.WriteAllText(FilePath, $"one{end} {end}three", Encoding.GetEncoding(encoding));

        Assert.Equal([(1L, "one"), (3L, "three")], LineFile.ReadNumbered(File.OpenRead(FilePath), "file"));
    }

    [Slow]
    [Theory]
    [InlineData("backup", "--check")]
    [InlineData("restore", "--file")]
    public async Task A_long_first_line_is_refused_with_the_limit_of_an_export(string command, string option)
    {
        await File.WriteAllTextAsync(FilePath, new string('x', 17 * Mebibyte), TestContext.Current.CancellationToken);
        await using var node = await ChaosTestNode.StartAsync([]);
        await using var output = new StringWriter();

        Assert.Equal(1, await CliRunner.RunAsync([command, option, FilePath, "--url", node.Address], output, output));
        Assert.Matches("Line 1 of .* 16 MiB limit", output.ToString());
    }

    [Slow]
    [Fact]
    public async Task A_backup_with_100_siblings_of_the_maximum_size_is_accepted()
    {
        var text = new BackupText(TestRows.NodeA, incarnation: 1);
        var siblings = TestRows.CreateSiblings([.. Enumerable.Repeat(new string('x', Mebibyte), 100)]);
        string[] lines = [text.Header(keys: 1), text.Row(Key.Of("films"), siblings), text.Footer()];
        await File.WriteAllLinesAsync(FilePath, lines, TestContext.Current.CancellationToken);

        var output = await CliRunner.RunAndGetOutputAsync("backup", "--check", FilePath);

        Assert.True(lines[1].Length > 133 * Mebibyte);
        Assert.StartsWith("1 row", output, StringComparison.Ordinal);
    }

    private sealed class PositionAtCloseStream(byte[] bytes) : MemoryStream(bytes)
    {
        public long PositionAtClose { get; private set; }

        protected override void Dispose(bool disposing)
        {
            PositionAtClose = CanRead ? Position : PositionAtClose;
            base.Dispose(disposing);
        }
    }
}
