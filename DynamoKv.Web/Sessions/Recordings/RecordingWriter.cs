using System.IO.Compression;
using System.Text.Json;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.Sessions.Recordings;

/// <summary>Writes one recording file. A list ends before the first item that the reader would refuse.</summary>
internal sealed class RecordingWriter(RecordingLimits limits)
{
    private long _bytes;

    private static ReadOnlySpan<byte> EndOfList => "null"u8;

    public void Write(Stream stream, RunRecording recording)
    {
        using var output = new BufferedStream(new GZipStream(stream, CompressionLevel.Optimal, leaveOpen: true));
        var (outcome, history) = (recording.Outcome, recording.Outcome.History);
        var scenario = recording.Scenario with { Seed = outcome.Seed, Sweep = [], Repeat = 1 };
        var header = new RecordingHeader(RecordingHeader.CurrentVersion, RunArchiveService.EngineVersion);
        WriteLine(output, Serialize(header));
        WriteLine(output, Encoding.UTF8.GetBytes(recording.Record.ToJsonLine()));

        // As in the archive, a verdict's event numbers stand for its counterexample.
        WriteLine(output, Serialize(new RecordingSummary(
            ScenarioWriter.Write(scenario), [.. outcome.Verdicts.Select(verdict => verdict with { Witness = [] })],
            [.. outcome.Faults], outcome.Ran, recording.OperationCount, history.HasCausalContexts)));
        var operations = history.Rows.Select(RecordingOperation.FromRow);
        WriteList(output, operations, limits.MaxBytes / 2);
        WriteList(output, recording.Log, limits.MaxBytes);
    }

    private static byte[] Serialize<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, LogEntryJson.Options);

    private void WriteList<T>(Stream output, IEnumerable<T> items, long maxBytes)
    {
        foreach (var line in items.Take(limits.MaxItems).Select(Serialize))
        {
            if (line.Length > limits.MaxLineBytes || _bytes + line.Length + 1 + EndOfList.Length + 1 > maxBytes)
            {
                break;
            }

            WriteLine(output, line);
        }

        WriteLine(output, EndOfList);
    }

    private void WriteLine(Stream output, ReadOnlySpan<byte> line)
    {
        output.Write(line);
        output.WriteByte((byte)'\n');
        _bytes += line.Length + 1;
    }
}
