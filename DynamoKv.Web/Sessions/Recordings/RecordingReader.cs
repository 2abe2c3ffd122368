using System.Buffers;
using System.IO.Compression;
using System.IO.Pipelines;
using System.Text.Json;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.Sessions.Recordings;

/// <summary>Reads one untrusted recording file, a line at a time. It creates only the engine's event types.</summary>
internal sealed class RecordingReader(RecordingLimits limits, CancellationToken cancellation)
{
    private const int BufferBytes = 256 << 10;

    private const string NotARecording =
        $"The file is not a DynamoKv recording. Choose a file named {RunRecording.FileName} from the results of "
        + "'dynamokv run FILE --real'.";

    private const string DamageAdvice = "Copy the file again from the results folder.";

    // A missing or null field must fail here, not later in a view.
    private static readonly JsonSerializerOptions Options = new(LogEntryJson.Options)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private long _bytes;
    private int _lineNumber;
    private RecordingHeader? _header;

    public async Task<RunRecording> ReadAsync(Stream stream)
    {
        var input = PipeReader.Create(
            new GZipStream(stream, CompressionMode.Decompress, leaveOpen: true), new(bufferSize: BufferBytes));
        try
        {
            return await ReadRecordingAsync(input);
        }
        catch (Exception error) when (error is JsonException or NotSupportedException or FormatException
            or ArgumentException or InvalidOperationException or OverflowException)
        {
            throw CreateDamageError(error);
        }
        finally
        {
            await input.CompleteAsync();
        }
    }

    private async Task<RunRecording> ReadRecordingAsync(PipeReader input)
    {
        _header = await ReadAsync<RecordingHeader>(input) ?? throw CreateDamageError();
        if (_header.Version != RecordingHeader.CurrentVersion)
        {
            throw new InvalidDataException(
                $"The recording has format version {_header.Version}, but this server reads only version "
                + $"{RecordingHeader.CurrentVersion}. Open it with the version of DynamoKv that wrote it.");
        }

        var record = RunRecord.FromJsonLine(Encoding.UTF8.GetString(await ReadLineAsync(input)));
        if (record is null || !record.IsWellFormed())
        {
            throw CreateDamageError();
        }

        var summary = await ReadAsync<RecordingSummary>(input) ?? throw CreateDamageError();
        if (summary.Verdicts.Any(verdict => verdict is null) || summary.Faults.Any(fault => fault is null))
        {
            throw CreateDamageError(); // The serializer does not check the elements of an array.
        }

        var parsed = ScenarioReader.ReadStored(summary.Scenario);
        var scenario = parsed.File ?? throw new InvalidDataException(
            $"This server cannot read the scenario in the recording ({parsed.Problems[0]}). "
            + "Open it with the version of DynamoKv that wrote it.");
        var operations = await ReadListAsync<RecordingOperation>(input, "operations", (_, _) => true);
        var log = (await ReadListAsync<LogEntry>(input, "events", Follows)).ConvertAll(LogEntryJson.RestoreEffect);
        if (!(await FillAsync(input)).Buffer.IsEmpty) // Reading to the end also verifies the checksum.
        {
            throw CreateDamageError();
        }

        var outcome = new RunOutcome
        {
            Seed = record.Seed,
            Verdicts = [.. summary.Verdicts],
            History = History.Of(
                operations.Select(one => one.ToRow()), summary.TellsCausality),
            Faults = [.. summary.Faults],
            Ran = summary.Ran,
            Steps = record.Steps,
            Lines = record.LogLines,
            Hash = record.Hash,
            StopReason = record.StoppedBecause,
            SkippedStepsWarning = record.IdleSteps,
        };
        return new RunRecording(scenario, record, outcome, log) { OperationCount = summary.Operations };
    }

    // The pages find an event by its number or time, and follow causes backward.
    private static bool Follows(List<LogEntry> earlier, LogEntry entry) =>
        entry.Number == earlier.Count + 1 && entry.Cause >= 0 && entry.Cause < entry.Number
        && (earlier.Count == 0 || earlier[^1].At <= entry.At);

    private async Task<List<T>> ReadListAsync<T>(PipeReader input, string name, Func<List<T>, T, bool> follows)
        where T : class
    {
        var items = new List<T>();
        while (await ReadAsync<T>(input) is { } item)
        {
            if (items.Count == limits.MaxItems)
            {
                throw CreateLimitError($"has more than {limits.MaxItems:N0} {name}");
            }

            items.Add(follows(items, item) ? item : throw CreateDamageError());
        }

        return items;
    }

    private async ValueTask<T?> ReadAsync<T>(PipeReader input) =>
        JsonSerializer.Deserialize<T>(await ReadLineAsync(input), Options);

    private async ValueTask<byte[]> ReadLineAsync(PipeReader input)
    {
        _lineNumber++;
        while (true)
        {
            var result = await FillAsync(input);
            var end = result.Buffer.PositionOf((byte)'\n');
            var line = end is { } position ? result.Buffer.Slice(0, position) : result.Buffer;
            if (line.Length > limits.MaxLineBytes)
            {
                throw CreateLimitError($"has a line longer than {limits.MaxLineBytes:N0} bytes");
            }

            if (_bytes + line.Length > limits.MaxBytes)
            {
                throw CreateLimitError($"is larger than {limits.MaxBytes:N0} bytes when decompressed");
            }

            if (end is not null)
            {
                var bytes = line.ToArray();
                _bytes += bytes.Length + 1;
                input.AdvanceTo(result.Buffer.GetPosition(bytes.Length + 1));
                return bytes;
            }

            if (result.IsCompleted)
            {
                throw new InvalidDataException(
                    _header is null ? NotARecording : $"The recording is incomplete. {DamageAdvice}");
            }

            input.AdvanceTo(result.Buffer.Start, result.Buffer.End);
        }
    }

    private async ValueTask<ReadResult> FillAsync(PipeReader input)
    {
        try
        {
            return await input.ReadAsync(cancellation);
        }
        catch (InvalidDataException error)
        {
            throw new InvalidDataException(
                _header is null ? NotARecording : $"The recording is incomplete or corrupt. {DamageAdvice}", error);
        }
    }

    private InvalidDataException CreateDamageError(Exception? cause = null) => new(
        _header is null ? NotARecording
        : _header.Engine == RunArchiveService.EngineVersion
            ? $"The recording is corrupt at line {_lineNumber}. {DamageAdvice}"
        : $"This server cannot read line {_lineNumber} of the recording, which another version of DynamoKv wrote. "
            + "Open it with that version.",
        cause);

    private InvalidDataException CreateLimitError(FormattableString problem) => new(
        _header is null ? NotARecording
        : $"The recording {problem.ToString(CultureInfo.InvariantCulture)}, which is the limit. Record a shorter run.");
}
