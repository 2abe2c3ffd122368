using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>An export file, all of whose lines are validated before any is sent.</summary>
internal sealed class ExportImportSource(BackupInput input) : IImportSource
{
    public string Noun => "export";

    public IReadOnlyList<string?> Clusters => [];

    public long RefusedKeyCount => 0;

    public static async Task<ExportImportSource> OpenAsync(
        AdminCommandContext call, BackupInput input, UndoPeriod? period)
    {
        var lines = await ValidateFileAsync(input, errorSuffix: " Nothing was imported.", line =>
            period?.EnsureTakenEarlier(input.Name, line.CurrentAt is { } time ? ToInstant(time) : null));

        // Without a period, --overwrite imports lines that the user chose, and those look like a truncated export.
        if ((period is not null || !call.HasOption("overwrite")) && lines.DescribeGap(input.Name) is { } gap)
        {
            await call.WarnAsync($"{gap} Importing the remaining lines.");
        }

        return new ExportImportSource(input);
    }

    /// <summary>Validates and counts the lines of an export file.</summary>
    public static async Task<ExportLineCounter> ValidateFileAsync(
        BackupInput input, string errorSuffix, Action<ImportLine>? inspect = null)
    {
        var lines = new ExportLineCounter();
        await using var source = BackupFileReader.Open(input.Path);
        var reader = new NdjsonLineReader(source, ImportLine.MaxBytes) { ReportsLongLineAtOnce = true };
        await foreach (var line in reader.ReadAsync(CancellationToken.None))
        {
            try
            {
                var parsed = ImportLine.Parse(line ?? throw ApiException.BadRequest(ImportLine.TooLongMessage));
                lines.Add(parsed);
                inspect?.Invoke(parsed);
            }
            catch (ApiException error)
            {
                throw new RestoreRefusedException(
                    $"Line {reader.LineNumber} of {Path.GetFileName(input.Name)}: {error.Message}{errorSuffix}");
            }
        }

        return lines;
    }

    public IEnumerable<SourceLine> ReadLines(string prefix) =>
        from line in LineFile.ReadNumbered(BackupFileReader.Open(input.Path), input.Name, ImportLine.MaxBytes)
        let bytes = Encoding.UTF8.GetBytes(line.Text)
        where prefix.Length == 0 || ImportLine.Parse(bytes).Key.Text.StartsWith(prefix, StringComparison.Ordinal)
        select new SourceLine(line.Number, bytes);

    // A handwritten time can be any number, such as milliseconds.
    private static Instant ToInstant(double seconds) =>
        ApiDtoMapper.FromSeconds(Math.Clamp(seconds, 0, DateTimeOffset.MaxValue.ToUnixTimeSeconds()));
}
