namespace DynamoKv.Engine.Storage.Backup;

/// <summary>Thrown when a backup is truncated, corrupt or from another node or cluster.</summary>
internal sealed class BackupRefusedException : Exception
{
    /// <param name="reason">The description of the error, without a final period.</param>
    public BackupRefusedException(long line, string reason)
        : base(string.Create(CultureInfo.InvariantCulture, $"Error on line {line} of the backup: {reason}. Nothing was restored."))
    {
        Line = line;
        Reason = reason;
    }

    /// <summary>The 1-based number of the invalid line or of the first missing line.</summary>
    public long Line { get; }

    public string Reason { get; }
}
