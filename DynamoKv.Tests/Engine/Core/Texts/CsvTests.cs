// Tests CSV quoting and the protection against spreadsheet formula injection.

namespace DynamoKv.Tests.Texts;

public sealed class CsvTests
{
    [Theory]
    [InlineData("ann", "ann")]
    [InlineData("=1+1", "'=1+1")]
    [InlineData("+49 170", "'+49 170")]
    [InlineData("@SUM(A1)", "'@SUM(A1)")]
    [InlineData("-2+3", "'-2+3")]
    [InlineData("-A1", "'-A1")]
    [InlineData("-", "'-")]
    [InlineData("-3", "-3")]
    [InlineData("-0.25", "-0.25")]
    [InlineData("-1.5e-3", "-1.5e-3")]
    [InlineData("-0.2 to 0.1", "-0.2 to 0.1")]
    [InlineData("-0.2 (-0.3 to -0.1)", "-0.2 (-0.3 to -0.1)")]
    [InlineData("-1 =2", "'-1 =2")]
    [InlineData("\t=1", "'\t=1")]
    [InlineData("\r=1", "\"'\r=1\"")]
    [InlineData("a,b", "\"a,b\"")]
    [InlineData("say \"no\"", "\"say \"\"no\"\"\"")]
    [InlineData("=\"a\"", "\"'=\"\"a\"\"\"")]
    [InlineData("k\u00E4se", "k\u00E4se")]
    public void Cells_are_escaped_except_for_plain_numbers(string text, string cell) =>
        Assert.Equal(cell, Csv.Cell(text));

    [Fact]
    public void Row_with_a_single_empty_cell_is_not_written_as_a_blank_line() => Assert.Equal("\"\"\r\n", Csv.Row("\r\n", ""));
}
