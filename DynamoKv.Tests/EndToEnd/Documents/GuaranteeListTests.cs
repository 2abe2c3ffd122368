// Checks that every guarantee in docs/contributing/test-coverage.md names tests that exist.
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Documents;

public sealed partial class GuaranteeListTests
{
    private static readonly string[] Rows =
    [
        .. File.ReadLines(Repository.GetPath("docs/contributing/test-coverage.md"))
            .SkipWhile(line => line != "| Guarantee | Tests |").Skip(2).TakeWhile(line => line.Length > 0),
    ];

    [Fact]
    public void Every_documented_guarantee_refers_to_existing_tests()
    {
        Assert.True(Rows.Length > 30);
        ProblemAssert.None(Rows.Where(row => !ReferenceRegex().IsMatch(row)).Select(row => $"No test is listed for: {row}"));
        ProblemAssert.None(Rows.SelectMany(row => ReferenceRegex().Matches(row)).Select(match => match.Groups[1].Value).Except(TestNames.All));
    }

    [GeneratedRegex("`([A-Za-z]+(?:Tests|Stories)\\.\\w+)`")]
    private static partial Regex ReferenceRegex();
}
