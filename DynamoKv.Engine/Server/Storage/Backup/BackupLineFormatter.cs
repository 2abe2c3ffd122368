using System.Buffers;
using System.IO.Hashing;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace DynamoKv.Engine.Storage.Backup;

/// <summary>Formats the lines of a backup file and computes a running digest over them.</summary>
internal sealed class BackupLineFormatter
{
    public const int FormatVersion = 1;
    public const string FormatField = "dynamokv_backup";
    public const string NodeField = "node";
    public const string IncarnationField = "incarnation";
    public const string KeysField = "keys";
    public const string TimestampField = "timestamp";
    public const string GraceField = "grace_seconds";
    public const string CompleteField = "complete";
    public const string ClusterField = "cluster";
    public const string RingField = "ring";
    public const string ReplicationFactorField = "replication_factor";
    public const string SetAsideField = "set_aside";
    public const string RebuildingField = "rebuilding";
    public const string KeyField = "key";
    public const string VersionsField = "versions";
    public const string ChecksumField = "checksum";
    public const string RowsField = "rows";
    public const string DigestField = "digest";
    public const string CorruptRowsField = "corrupt_rows";
    public const string RingChangedField = "ring_changed";
    public const string ReapedUntilField = "reaped_until";

    public const long MicrosecondsPerSecond = 1_000_000;

    private static readonly JsonWriterOptions WriterOptions = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly XxHash128 _digest = new();

    public string CurrentDigest => Convert.ToHexStringLower(_digest.GetCurrentHash());

    public static string FormatHeader(
        NodeId node, long incarnation, long keys, Instant? createdAt, TimeSpan? grace, bool isComplete,
        BackupOrigin? origin, bool isSetAside = false) => FormatJsonObject(json =>
    {
        json.WriteNumber(FormatField, FormatVersion);
        json.WriteString(NodeField, node.Value);
        json.WriteNumber(IncarnationField, incarnation);
        json.WriteNumber(KeysField, keys);
        if (createdAt is { } time)
        {
            // Round down, so that a backup never appears newer than it is.
            json.WriteNumber(TimestampField, time.Microseconds / MicrosecondsPerSecond);
        }

        if (grace is { } period)
        {
            json.WriteNumber(GraceField, (long)period.TotalSeconds);
        }

        if (isComplete)
        {
            json.WriteBoolean(CompleteField, true);
        }

        if (isSetAside)
        {
            json.WriteBoolean(SetAsideField, true);
        }

        if (origin is { IsRebuilding: true })
        {
            json.WriteBoolean(RebuildingField, true);
        }

        if (origin?.Cluster is { } cluster)
        {
            json.WriteString(ClusterField, cluster);
        }

        if (origin?.Ring is { } ring)
        {
            json.WriteString(RingField, ring);
        }

        if (origin?.ReplicationFactor is { } replicationFactor)
        {
            json.WriteNumber(ReplicationFactorField, replicationFactor);
        }
    });

    public static string FormatRow(Key key, byte[] versions) => FormatJsonObject(json =>
    {
        json.WriteString(KeyField, key.Text);
        json.WriteBase64String(VersionsField, versions);
        json.WriteString(ChecksumField, ComputeChecksum(key, versions));
    });

    public static string FormatFooter(
        long rows, string digest, int? corruptRows, bool hasRingChanged,
        Instant? reapedUntil) => FormatJsonObject(json =>
    {
        json.WriteNumber(RowsField, rows);
        json.WriteString(DigestField, digest);
        if (corruptRows is { } count)
        {
            json.WriteNumber(CorruptRowsField, count);
        }

        if (hasRingChanged)
        {
            json.WriteBoolean(RingChangedField, true);
        }

        if (reapedUntil is { } time)
        {
            // Round up, so that no reaped delete is later.
            json.WriteNumber(ReapedUntilField, (time.Microseconds + MicrosecondsPerSecond - 1) / MicrosecondsPerSecond);
        }
    });

    /// <summary>Computes a checksum over the key and versions, to detect a row stored under the wrong key.</summary>
    public static string ComputeChecksum(Key key, ReadOnlySpan<byte> versions)
    {
        var keyHash = XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(key.Text));
        return Convert.ToHexStringLower(XxHash3.Hash(versions, (long)keyHash));
    }

    public string AddToDigest(string line)
    {
        AddToDigest(Encoding.UTF8.GetBytes(line));
        return line;
    }

    public void AddToDigest(ReadOnlySpan<byte> line)
    {
        _digest.Append(line);
        _digest.Append("\n"u8);
    }

    private static string FormatJsonObject(Action<Utf8JsonWriter> write)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, WriterOptions))
        {
            json.WriteStartObject();
            write(json);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }
}
