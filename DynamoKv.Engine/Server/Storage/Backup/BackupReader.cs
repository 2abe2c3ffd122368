using System.Text.Json;

namespace DynamoKv.Engine.Storage.Backup;

/// <summary>Reads and validates a node backup one line at a time, so that memory use stays low.</summary>
/// <param name="node">The node that the backup must belong to, or null to accept any node.</param>
/// <param name="cluster">The identity that the backup must have if it states one, or null to accept any.</param>
internal sealed class BackupReader(NodeId? node, string? cluster = null)
{
    private const long MaxUnixSeconds = 253_402_300_799; // The end of the year 9999.

    private readonly BackupLineFormatter _formatter = new();
    private long _lineNumber;
    private long _expectedRows;
    private Key? _lastKey;

    /// <summary>The incarnation that created the backup. Available after the header has been read.</summary>
    public long Incarnation { get; private set; }

    /// <summary>The backup's creation time, or null if the header has no timestamp or has not been read yet.</summary>
    public Instant? CreatedAt { get; private set; }

    /// <summary>The cluster's tombstone grace period, or null if the header does not state it.</summary>
    public TimeSpan? Grace { get; private set; }

    /// <summary>How many more rows the node had when it started a backup that it did not verify.</summary>
    public long MissingRows { get; private set; }

    /// <summary>The number of corrupt rows that the footer reports as skipped.</summary>
    public long CorruptRows { get; private set; }

    public bool IsSetAside { get; private set; }

    public bool WasRebuilding { get; private set; }

    /// <summary>The node's <see cref="BackupOrigin.Cluster"/>, or null if the header does not state it.</summary>
    public string? Cluster { get; private set; }

    /// <summary>The node's <see cref="BackupOrigin.Ring"/>, or null if the header does not state it.</summary>
    public string? Ring { get; private set; }

    /// <summary>The cluster's N, or null if the header does not state it.</summary>
    public long? ReplicationFactor { get; private set; }

    /// <summary>True if the footer reports that the ring or N changed after the header was written.</summary>
    public bool HasRingChanged { get; private set; }

    /// <inheritdoc cref="BackupText.ReapedUntil"/>
    public Instant? ReapedUntil { get; private set; }

    public static IEnumerable<ReadOnlyMemory<byte>> ToUtf8(IEnumerable<string> lines) =>
        lines.Select(line => new ReadOnlyMemory<byte>(Encoding.UTF8.GetBytes(line)));

    /// <summary>Enumerates the rows in order. The backup is fully verified only when enumeration completes.</summary>
    /// <exception cref="BackupRefusedException">A line is invalid or missing.</exception>
    public IEnumerable<KeyValuePair<Key, SiblingSet>> ReadRows(IEnumerable<string> lines) => ReadRows(ToUtf8(lines));

    /// <inheritdoc cref="ReadRows(IEnumerable{string})"/>
    public IEnumerable<KeyValuePair<Key, SiblingSet>> ReadRows(IEnumerable<ReadOnlyMemory<byte>> lines)
    {
        var (rows, hasFooter) = (0L, false);
        foreach (var line in lines)
        {
            _lineNumber++;
            if (hasFooter)
            {
                throw CreateLineError("there is unexpected data after the backup's footer");
            }

            if (_lineNumber == 1)
            {
                ReadHeader(ParseLine(line.Span));
            }
            else if (BackupRowFields.Parse(line.Span) is { } fields)
            {
                rows++;
                yield return ReadRow(fields);
            }
            else
            {
                ReadFooter(ParseLine(line.Span), rows);
                hasFooter = true;
                continue;
            }

            _formatter.AddToDigest(line.Span);
        }

        if (!hasFooter)
        {
            throw new BackupRefusedException(_lineNumber + 1, "the line is missing, so the backup is truncated");
        }
    }

    private JsonElement ParseLine(ReadOnlySpan<byte> text)
    {
        JsonElement line;
        try
        {
            line = JsonElement.Parse(text);
        }
        catch (JsonException)
        {
            throw CreateLineError("the line is not valid JSON");
        }

        return line.ValueKind == JsonValueKind.Object ? line : throw CreateLineError("the line is not a JSON object");
    }

    private void ReadHeader(JsonElement header)
    {
        if (!header.TryGetProperty(BackupLineFormatter.FormatField, out _))
        {
            throw CreateLineError("the header does not identify the file as a node backup");
        }

        var version = ReadNumberField(header, BackupLineFormatter.FormatField);
        if (version != BackupLineFormatter.FormatVersion)
        {
            throw CreateLineError($"the backup uses format version {version}, but this release reads only version {BackupLineFormatter.FormatVersion}");
        }

        var source = ReadStringField(header, BackupLineFormatter.NodeField);
        if (node is { } expected && source != expected.Value)
        {
            throw CreateLineError($"the backup belongs to node '{source}', not '{expected}'");
        }

        if (header.TryGetProperty(BackupLineFormatter.ClusterField, out _))
        {
            Cluster = ReadStringField(header, BackupLineFormatter.ClusterField);
        }

        if (cluster is not null && Cluster is not null && Cluster != cluster)
        {
            throw CreateLineError(
                $"the backup is from cluster {Cluster}, but this node belongs to cluster {cluster}. Check the file and "
                + "the data folder. To merge the data of both clusters permanently, use --accept-other-cluster");
        }

        Incarnation = ReadNumberField(header, BackupLineFormatter.IncarnationField);
        IsSetAside = header.TryGetProperty(BackupLineFormatter.SetAsideField, out _);
        WasRebuilding = header.TryGetProperty(BackupLineFormatter.RebuildingField, out var rebuilding)
            && rebuilding.ValueKind == JsonValueKind.True;
        ReadPlacement(header);
        if (header.TryGetProperty(BackupLineFormatter.KeysField, out _)
            && !header.TryGetProperty(BackupLineFormatter.CompleteField, out _))
        {
            _expectedRows = ReadNumberField(header, BackupLineFormatter.KeysField);
        }

        if (header.TryGetProperty(BackupLineFormatter.GraceField, out _))
        {
            Grace = TimeSpan.FromSeconds(Math.Min(ReadNumberField(header, BackupLineFormatter.GraceField), MaxUnixSeconds));
        }

        CreatedAt = ReadOptionalTime(header, BackupLineFormatter.TimestampField);
    }

    private void ReadPlacement(JsonElement header)
    {
        if (header.TryGetProperty(BackupLineFormatter.RingField, out _))
        {
            Ring = ReadStringField(header, BackupLineFormatter.RingField);
        }

        if (header.TryGetProperty(BackupLineFormatter.ReplicationFactorField, out _))
        {
            ReplicationFactor = ReadNumberField(header, BackupLineFormatter.ReplicationFactorField);
        }
    }

    private KeyValuePair<Key, SiblingSet> ReadRow(BackupRowFields row)
    {
        var text = row.Key ?? throw CreateStringError(BackupLineFormatter.KeyField);
        if (!Key.TryCreate(text, out var key, out var error))
        {
            throw CreateLineError(error.TrimEnd('.'));
        }

        if (_lastKey is { } last && Utf8KeyOrder.Instance.Compare(last, key) >= 0)
        {
            throw CreateLineError($"the key '{key}' is out of order");
        }

        _lastKey = key;
        if (row.Versions is not { } versions)
        {
            throw CreateLineError($"the versions of key '{key}' are missing or are not valid Base64");
        }

        var checksum = row.Checksum ?? throw CreateStringError(BackupLineFormatter.ChecksumField);
        if (BackupLineFormatter.ComputeChecksum(key, versions) != checksum)
        {
            throw CreateLineError($"the row for key '{key}' is corrupt (checksum mismatch)");
        }

        try
        {
            return new(key, SiblingSet.Decode(versions));
        }
        catch (FormatException problem)
        {
            throw CreateLineError(problem.Message.TrimEnd('.'));
        }
    }

    private void ReadFooter(JsonElement footer, long rows)
    {
        if (ReadNumberField(footer, BackupLineFormatter.RowsField) is var declaredRows && declaredRows != rows)
        {
            throw CreateLineError($"the footer specifies {declaredRows} rows, but the backup contains {rows}");
        }

        if (ReadStringField(footer, BackupLineFormatter.DigestField) != _formatter.CurrentDigest)
        {
            throw CreateLineError("the backup's digest does not match its contents, so at least one line has been modified");
        }

        var isCounted = footer.TryGetProperty(BackupLineFormatter.CorruptRowsField, out _);
        CorruptRows = isCounted ? ReadNumberField(footer, BackupLineFormatter.CorruptRowsField) : 0;
        MissingRows = isCounted ? 0 : Math.Max(0, _expectedRows - rows);
        HasRingChanged = footer.TryGetProperty(BackupLineFormatter.RingChangedField, out _);
        ReapedUntil = ReadOptionalTime(footer, BackupLineFormatter.ReapedUntilField);
    }

    private Instant? ReadOptionalTime(JsonElement line, string name) => line.TryGetProperty(name, out _)
        ? Instant.Zero + TimeSpan.FromSeconds(Math.Min(ReadNumberField(line, name), MaxUnixSeconds))
        : null;

    private long ReadNumberField(JsonElement line, string name) =>
        line.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.Number
            && value.TryGetInt64(out var number) && number >= 0
            ? number
            : throw CreateLineError($"the field '{name}' is missing or is not a non-negative integer");

    private string ReadStringField(JsonElement line, string name)
    {
        try
        {
            if (line.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String)
            {
                return value.GetString()!;
            }
        }
        catch (InvalidOperationException)
        {
            // JSON can encode an unpaired surrogate, which GetString rejects.
        }

        throw CreateStringError(name);
    }

    private BackupRefusedException CreateStringError(string field) =>
        CreateLineError($"the field '{field}' is missing or is not a valid string");

    private BackupRefusedException CreateLineError(string reason) => new(_lineNumber, reason);
}
