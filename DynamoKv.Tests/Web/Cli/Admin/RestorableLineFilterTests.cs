using System.Text.Json;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Cli.Admin.Backups;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests skipping keys. In a pattern, 'x' has too many siblings, and '-' is a lost line.</summary>
public sealed class RestorableLineFilterTests
{
    [Theory]
    [InlineData("abc", false)]
    [InlineData("xab", true)]
    [InlineData("axbxc", true)]
    [InlineData("abxx", true)]
    [InlineData("a-b", true)]
    [InlineData("axb-", true)]
    public void Skipped_keys_are_named_and_leave_a_gap(string pattern, bool hasGap)
    {
        using var warnings = new StringWriter();
        var counter = new ExportLineCounter();

        var kept = RestorableLineFilter.Apply(CreateLines(pattern), warnings, mayLackKeys: false)
            .Select(RestorableLineFilter.Parse).ToList();
        kept.ForEach(counter.Add);

        Assert.Equal(pattern.Where(name => name is not ('x' or '-')), kept.Select(line => line.Key.Text[0]));
        Assert.Equal(pattern.Count(name => name == 'x'), warnings.ToString().AsSpan().Count("Skipped the key \"x\""));
        Assert.Equal(hasGap, counter.DescribeGap("file") is not null);
    }

    [Fact]
    public void The_end_mark_is_removed_if_the_export_may_lack_keys()
    {
        var lines = RestorableLineFilter.Apply(CreateLines("ab"), TextWriter.Null, mayLackKeys: true);

        Assert.Equal(
            [new ExportPosition(1, IsLast: false), new ExportPosition(2, IsLast: false)],
            lines.Select(line => ExportPosition.Read(RestorableLineFilter.Parse(line).Context)));
    }

    [Fact]
    public void Skipping_every_key_is_an_error() => Assert.Throws<RequestRejectedException>(
        () => RestorableLineFilter.Apply(CreateLines("xx"), TextWriter.Null, mayLackKeys: false).ToList());

    private static IEnumerable<string> CreateLines(string pattern) =>
        pattern.Index().Where(line => line.Item != '-').Select(line => JsonSerializer.Serialize(new
        {
            key = line.Item,
            siblings = Enumerable.Repeat(new { value = "v" }, line.Item == 'x' ? ImportLine.MaxSiblings + 1 : 1),
            context = new ExportPosition(line.Index + 1, line.Index == pattern.Length - 1)
                .ToContext(VectorClock.Empty).Encode(),
        }));
}
