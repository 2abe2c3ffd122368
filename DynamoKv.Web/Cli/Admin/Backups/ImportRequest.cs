using System.Buffers;
using System.Net.Http.Headers;
using System.Text.Json;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Sends one request of an import.</summary>
internal static class ImportRequest
{
    /// <summary>Returns the response's summary, and the errors and keys that precede it.</summary>
    public static async Task<(ImportSummary Summary, string[] Details)> SendAsync(
        AdminClient client, QueryString query, IReadOnlyList<SourceLine> lines)
    {
        var bytes = new ArrayBufferWriter<byte>(1 + lines.Sum(line => line.Bytes.Length + 1));
        foreach (var line in lines)
        {
            bytes.Write(line.Bytes.Span);
            bytes.Write("\n"u8);
        }

        using var body = new ReadOnlyMemoryContent(bytes.WrittenMemory);
        body.Headers.ContentType = new MediaTypeHeaderValue(ImportExportEndpoints.NdjsonContentType);
        body.Headers.Add(ImportPartHeader.Name, "true"); // The command has already checked the whole file.
        var response = (await client.UploadAsync("/api/v1/import" + query.Value, body)).TrimEnd('\n').Split('\n');
        return BackupFileReader.ReadField(response[^1], "imported") is not null
            ? (JsonSerializer.Deserialize(response[^1], ApiJson.Default.ImportSummary)!, response[..^1])
            : throw new RequestRejectedException(
                $"The response from {client.Url} is not the summary of an import. Check that the URL points to a "
                + "DynamoKv server.");
    }
}
