using System.Buffers;
using System.IO.Pipelines;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Experiments.Plans;

namespace DynamoKv.Web.Api;

/// <summary>
/// Serialisation code made at build time: snake_case, numbers as numbers, text in any script as it is, since people
/// read it in terminals. Nothing of it is ever put into a page.
/// </summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(StatusAnswer))]
[JsonSerializable(typeof(RingAnswer))]
[JsonSerializable(typeof(StorageAnswer))]
[JsonSerializable(typeof(ClusterAnswer))]
[JsonSerializable(typeof(PutAnswer))]
[JsonSerializable(typeof(GetAnswer))]
[JsonSerializable(typeof(DeleteAnswer))]
[JsonSerializable(typeof(ProblemAnswer))]
[JsonSerializable(typeof(KeysAnswer))]
[JsonSerializable(typeof(PreferenceListAnswer))]
[JsonSerializable(typeof(ReplicasAnswer))]
[JsonSerializable(typeof(EventsAnswer))]
[JsonSerializable(typeof(InfoAnswer))]
[JsonSerializable(typeof(RunAnswer))]
[JsonSerializable(typeof(RunsAnswer))]
[JsonSerializable(typeof(RunCreatedAnswer))]
[JsonSerializable(typeof(StoredRunAnswer))]
[JsonSerializable(typeof(RunDeletedAnswer))]
[JsonSerializable(typeof(VerdictsAnswer))]
[JsonSerializable(typeof(LogLineAnswer))]
[JsonSerializable(typeof(HealthAnswer))]
[JsonSerializable(typeof(StateFrame))]
[JsonSerializable(typeof(OperationFrame))]
[JsonSerializable(typeof(FaultFrame))]
[JsonSerializable(typeof(ConflictFrame))]
[JsonSerializable(typeof(HintsAnswer))]
[JsonSerializable(typeof(DeliverAnswer))]
[JsonSerializable(typeof(ClockAnswer))]
[JsonSerializable(typeof(MembershipAnswer))]
[JsonSerializable(typeof(PlanAnswer))]
[JsonSerializable(typeof(QuorumAnswer))]
[JsonSerializable(typeof(MerkleAnswer))]
[JsonSerializable(typeof(MerkleComparisonAnswer))]
[JsonSerializable(typeof(SyncAnswer))]
[JsonSerializable(typeof(ClockSyncAnswer))]
[JsonSerializable(typeof(GossipMembersAnswer))]
[JsonSerializable(typeof(GossipStatusAnswer))]
[JsonSerializable(typeof(RumorsAnswer))]
[JsonSerializable(typeof(ClockComparisonAnswer))]
[JsonSerializable(typeof(ExportedKey))]
[JsonSerializable(typeof(ExportBreak))]
[JsonSerializable(typeof(ImportProblem))]
[JsonSerializable(typeof(ImportSummary))]
[JsonSerializable(typeof(Dictionary<string, string>))]
[JsonSerializable(typeof(BatchAnswer))]
[JsonSerializable(typeof(FaultsAnswer))]
[JsonSerializable(typeof(FaultCreatedAnswer))]
[JsonSerializable(typeof(FaultHealedAnswer))]
[JsonSerializable(typeof(RunComparisonAnswer))]
[JsonSerializable(typeof(ExperimentsAnswer))]
[JsonSerializable(typeof(ExperimentAnswer))]
[JsonSerializable(typeof(ExperimentCreatedAnswer))]
[JsonSerializable(typeof(ExperimentDeletedAnswer))]
[JsonSerializable(typeof(ReportDocument))]
internal sealed partial class ApiJson : JsonSerializerContext
{
    /// <summary>Escapes what JSON wants escaped, and no quotes, letters of other scripts or signs of HTML.</summary>
    public static readonly JsonWriterOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    // A pipe borrows its memory and gives it back: the writer asks for three times as much as a text may need.
    [ThreadStatic]
    private static (Pipe Buffer, Utf8JsonWriter Json)? _kept;

    /// <summary>UTF-8 bytes of an answer.</summary>
    public static byte[] Bytes<T>(T answer)
    {
        var (buffer, json) = _kept ?? Writer();
        _kept = null;
        JsonSerializer.Serialize(json, answer, typeof(T), Default); // with a writer of its own, so that the code made at build time stays in use
        json.Flush();
        json.Reset();
        buffer.Writer.Complete();
        buffer.Reader.TryRead(out var written);
        var bytes = written.Buffer.ToArray();
        buffer.Reader.Complete();
        buffer.Reset();
        _kept = (buffer, json);
        return bytes;
    }

    private static (Pipe Buffer, Utf8JsonWriter Json) Writer()
    {
        var buffer = new Pipe();
        return (buffer, new Utf8JsonWriter(buffer.Writer, Readable));
    }
}
