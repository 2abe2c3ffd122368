using System.IO.Hashing;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>An export file, all of whose lines are validated before any is sent.</summary>
internal sealed class ExportImportSource(BackupInput input) : IImportSource
{
    private const int MaxListedProblems = 1_000;

    private readonly HashSet<string?> _clusters = [];
    private double? _firstExportedAt;
    private (long Number, ImportLine Line)? _latestHandwritten;

    public string Noun => "export";

    public IReadOnlyList<string?> Clusters => [.. _clusters];

    public Instant? TakenAt => ToInstant(_firstExportedAt);

    public IReadOnlyList<Key> RefusedKeys => [];

    public long RepeatedKeyCount { get; private set; }

    public bool HasMissingLines { get; private set; }

    public static async Task<ExportImportSource> OpenAsync(
        AdminCommandContext call, BackupInput input, UndoPeriod? period)
    {
        var export = new ExportImportSource(input);
        var isDryRun = call.HasOption("dry-run");
        var errorSuffix = isDryRun ? "" : " To list every invalid line, add --dry-run. Nothing was imported.";
        var lines = await ValidateFileAsync(input, errorSuffix, listsAll: isDryRun, (number, line) =>
        {
            export.Inspect(number, line);
            period?.EnsureTakenEarlier(input.Name, ToInstant(line.ExportedAt ?? line.GetLatestWriteTime(period.ServerTime)));
        });

        if (lines.DescribeGap(input.Name) is { } gap)
        {
            export.HasMissingLines = true;
            await call.WarnAsync(call.HasOption("partial")
                ? $"{gap} Importing the remaining lines."
                : throw new RestoreRefusedException(
                    $"{gap} Nothing was imported. Use a complete export, or add --partial to import the remaining "
                    + "lines."));
        }

        return export;
    }

    /// <summary>Validates and counts the lines of an export file.</summary>
    /// <param name="listsAll">True to continue after an invalid line, so that the error names the others too.</param>
    public static async Task<ExportLineCounter> ValidateFileAsync(
        BackupInput input, string errorSuffix, bool listsAll = false, Action<long, ImportLine>? inspect = null)
    {
        var (lines, problems) = (new ExportLineCounter(), new List<string>());
        await using var source = BackupFileReader.Open(input.Path);
        var reader = new NdjsonLineReader(source, ImportLine.MaxBytes) { ReportsLongLineAtOnce = !listsAll };
        await foreach (var line in reader.ReadAsync(CancellationToken.None))
        {
            try
            {
                var parsed = ImportLineParser.Parse(
                    line ?? throw ApiException.BadRequest(ImportLineParser.TooLongMessage));
                lines.Add(parsed);
                inspect?.Invoke(reader.LineNumber, parsed);
            }
            catch (ApiException error)
            {
                problems.Add($"Line {reader.LineNumber} of {Path.GetFileName(input.Name)}: {error.Message}{errorSuffix}");
                if (!listsAll || problems.Count == MaxListedProblems)
                {
                    break;
                }
            }
        }

        if (listsAll && problems.Count > 0)
        {
            problems.Add($"The file has {CountedNoun.Format(problems.Count, "invalid line")}"
                + (problems.Count == MaxListedProblems ? ", after which the check stopped" : "")
                + ". Correct the file, and repeat the dry run.");
        }

        return problems is [] ? lines : throw new RestoreRefusedException(string.Join(Environment.NewLine, problems));
    }

    /// <summary>Refuses the whole file, because a wrong time zone also shifts the lines that look valid.</summary>
    /// <param name="server">The summary of an empty dry run.</param>
    public void RefuseFutureLines(ImportSummary server)
    {
        // Only a real node reports whether it has keys.
        var clock = new ImportClock(server.HasKeys is null ? null : ApiDtoMapper.FromSeconds(server.Timestamp));
        if (_latestHandwritten is { } latest && clock.FindRefusal(latest.Line) is { } refusal)
        {
            throw new RestoreRefusedException(
                $"Line {latest.Number} of {Path.GetFileName(input.Name)}: {refusal} Nothing was imported.");
        }
    }

    public IEnumerable<SourceLine> ReadLines(string prefix)
    {
        var keyHashes = new HashSet<ulong>(); // The keys themselves would need far more memory.
        foreach (var line in LineFile.ReadNumbered(BackupFileReader.Open(input.Path), input.Name, ImportLine.MaxBytes))
        {
            var bytes = Encoding.UTF8.GetBytes(line.Text);
            var key = ImportLineParser.Parse(bytes).Key;
            if (key.Text.StartsWith(prefix, StringComparison.Ordinal))
            {
                RepeatedKeyCount += keyHashes.Add(XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(key.Text))) ? 0 : 1;
                yield return new SourceLine(line.Number, key, bytes);
            }
        }
    }

    private void Inspect(long number, ImportLine line)
    {
        _firstExportedAt = _firstExportedAt < line.ExportedAt ? _firstExportedAt : line.ExportedAt ?? _firstExportedAt;
        if (line.IsExported)
        {
            _clusters.Add(ExportPosition.Read(line.Context)?.Cluster);
        }
        else if (line.CurrentAt > (_latestHandwritten?.Line.CurrentAt ?? 0))
        {
            _latestHandwritten = (number, line);
        }
    }

    // A handwritten time can be any number, such as milliseconds.
    private static Instant? ToInstant(double? seconds) => seconds is { } time
        ? ApiDtoMapper.FromSeconds(Math.Clamp(time, 0, DateTimeOffset.MaxValue.ToUnixTimeSeconds()))
        : null;
}
