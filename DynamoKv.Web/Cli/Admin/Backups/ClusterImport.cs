using System.Net;
using System.Net.Http.Headers;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Imports an export file into a running cluster.</summary>
internal static class ClusterImport
{
    public static async Task<int> RunAsync(AdminCommandContext call, BackupInput input)
    {
        var lines = await ValidateFileAsync(input, errorSuffix: " Nothing was imported."); // Validate all lines before sending any.

        // Undoing a mistake imports chosen lines with --overwrite, and those look the same as a truncated export.
        if (!call.HasOption("overwrite") && lines.DescribeGap(input.Name) is { } gap)
        {
            await call.WarnAsync($"{gap} Importing the remaining lines.");
        }

        await using var source = BackupFileReader.Open(input.Path);
        using var body = new StreamContent(source) { Headers = { ContentType = new MediaTypeHeaderValue(ImportExportEndpoints.NdjsonContentType) } };
        using var response = await UploadAsync(call, body);
        var responseLines = (await response.Content.ReadAsStringAsync()).TrimEnd('\n').Split('\n');
        using var summary = System.Text.Json.JsonDocument.Parse(responseLines[^1]);
        foreach (var problem in responseLines[..^1])
        {
            await call.Output.WriteLineAsync(problem);
        }

        await ImportReport.PrintAsync(call, summary.RootElement);
        var (processed, failed) = (summary.RootElement.GetProperty("lines").GetInt64(), summary.RootElement.GetProperty("failed").GetInt64());
        return processed == lines.Count && failed == 0 ? ExitCodes.Success : ExitCodes.Failure;
    }

    private static async Task<HttpResponseMessage> UploadAsync(AdminCommandContext call, HttpContent body)
    {
        const string ImportPath = "/api/v1/import";
        if (call.HasOption("overwrite"))
        {
            return await call.Client.SendStreamingAsync(HttpMethod.Post, ImportPath, body);
        }

        try
        {
            return await call.Client.SendStreamingAsync(HttpMethod.Post, ImportPath + "?overwrite=false", body);
        }
        catch (RequestRejectedException rejection) when (rejection.Status == HttpStatusCode.BadRequest)
        {
            // Invalid lines are reported in the body of a 200 response, so 400 means that the query was rejected.
            throw new RequestRejectedException(
                $"Nothing was imported, because {call.Client.Url} rejected the request. {rejection.Message} "
                + "An older version cannot keep existing keys. "
                + "Use --url to select a member that runs a newer version, or add --overwrite.");
        }
    }

    /// <summary>Validates and counts the lines of an export file.</summary>
    public static async Task<ExportLineCounter> ValidateFileAsync(BackupInput input, string errorSuffix)
    {
        var lines = new ExportLineCounter();
        await using var source = BackupFileReader.Open(input.Path);
        var reader = new NdjsonLineReader(source, ImportLine.MaxBytes) { ReportsLongLineAtOnce = true };
        await foreach (var line in reader.ReadAsync(CancellationToken.None))
        {
            try
            {
                lines.Add(ImportLine.Parse(line ?? throw ApiException.BadRequest(ImportLine.TooLongMessage)));
            }
            catch (ApiException error)
            {
                throw new RestoreRefusedException(
                    $"Line {reader.LineNumber} of {Path.GetFileName(input.Name)}: {error.Message}{errorSuffix}");
            }
        }

        return lines;
    }
}
