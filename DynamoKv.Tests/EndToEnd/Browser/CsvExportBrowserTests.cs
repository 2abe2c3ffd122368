// Tests that CSV exported by the browser follows the same rules as CSV exported by the server.

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class CsvExportBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string FormatCellsScript = "async texts => { const { cellOf } = await import('/js/export.js'); return texts.map(cellOf); }";

    [Fact]
    public async Task The_browser_formats_a_csv_cell_like_the_server()
    {
        string[] texts = ["ann", "=1+1", "+49 170", "@SUM(A1)", "-2+3", "-", "-3", "-0.25", "12", "a,b", "say \"no\"", "=\"a\"", "k\u00E4se", "two\nlines"];
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help");

        Assert.Equal(texts.Select(Csv.Cell), await watched.Page.EvaluateAsync<string[]>(FormatCellsScript, texts));
        Assert.Equal(["1234567", "-1234.5", "-3"], await watched.Page.EvaluateAsync<string[]>(FormatCellsScript, new[] { "1,234,567", "\u22121,234.5", "\u22123" }));
    }
}
