using System.Buffers;
using System.IO.Pipelines;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Web.Api.Batch;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Diagnostics;
using DynamoKv.Web.Api.Faults;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Api.Listings;
using DynamoKv.Web.Api.Runs;

namespace DynamoKv.Web.Api;

/// <summary>
/// Source-generated JSON serialization for the API, with snake_case property names. Non-ASCII text is left unescaped
/// for readability in terminals, which is safe because the output is never embedded in HTML.
/// </summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(StatusAnswer))]
[JsonSerializable(typeof(RingAnswer))]
[JsonSerializable(typeof(RoutingTableAnswer))]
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
[JsonSerializable(typeof(GapFrame))]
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
[JsonSerializable(typeof(BackupConfirmedAnswer))]
[JsonSerializable(typeof(ExportedKey))]
[JsonSerializable(typeof(ExportErrorLine))]
[JsonSerializable(typeof(ImportChange))]
[JsonSerializable(typeof(ImportSkip))]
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
    public static readonly JsonWriterOptions RelaxedWriterOptions = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    // The JSON writer can request a buffer three times the length of a string, so use a pipe, which pools its memory.
    [ThreadStatic]
    private static (Pipe Buffer, Utf8JsonWriter Json)? _cachedWriter;

    public static byte[] SerializeToUtf8Bytes<T>(T response)
    {
        var (buffer, json) = _cachedWriter ?? CreateWriter();
        _cachedWriter = null;
        // This overload uses the source-generated fast path even with a custom writer.
        JsonSerializer.Serialize(json, response, typeof(T), Default);
        json.Flush();
        json.Reset();
        buffer.Writer.Complete();
        buffer.Reader.TryRead(out var written);
        var bytes = written.Buffer.ToArray();
        buffer.Reader.Complete();
        buffer.Reset();
        _cachedWriter = (buffer, json);
        return bytes;
    }

    private static (Pipe Buffer, Utf8JsonWriter Json) CreateWriter()
    {
        var buffer = new Pipe();
        return (buffer, new Utf8JsonWriter(buffer.Writer, RelaxedWriterOptions));
    }
}
