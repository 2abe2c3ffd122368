using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>An export file, all of whose lines are validated before any is sent.</summary>
internal sealed class ExportImportSource(BackupInput input, Instant? takenAt) : IImportSource
{
    public string Noun => "export";

    public IReadOnlyList<string?> Clusters => [];

    public Instant? TakenAt => takenAt;

    public IReadOnlyList<Key> RefusedKeys => [];

    public static async Task<ExportImportSource> OpenAsync(
        AdminCommandContext call, BackupInput input, UndoPeriod? period)
    {
        double? firstExportedAt = null;
        var lines = await ValidateFileAsync(input, errorSuffix: " Nothing was imported.", line =>
        {
            firstExportedAt = firstExportedAt < line.ExportedAt ? firstExportedAt : line.ExportedAt ?? firstExportedAt;
            period?.EnsureTakenEarlier(input.Name, ToInstant(line.ExportedAt ?? line.GetLatestWriteTime(period.ServerTime)));
        });

        // Without a period, --overwrite imports lines that the user chose, and those look like a truncated export.
        if ((period is not null || !call.HasOption("overwrite")) && lines.DescribeGap(input.Name) is { } gap)
        {
            await call.WarnAsync($"{gap} Importing the remaining lines.");
        }

        return new ExportImportSource(input, ToInstant(firstExportedAt));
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
        let key = ImportLine.Parse(bytes).Key
        where key.Text.StartsWith(prefix, StringComparison.Ordinal)
        select new SourceLine(line.Number, key, bytes);

    // A handwritten time can be any number, such as milliseconds.
    private static Instant? ToInstant(double? seconds) => seconds is { } time
        ? ApiDtoMapper.FromSeconds(Math.Clamp(time, 0, DateTimeOffset.MaxValue.ToUnixTimeSeconds()))
        : null;
}
