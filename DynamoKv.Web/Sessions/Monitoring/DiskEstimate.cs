namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>What a planned change means for one member's disk, if the member has a volume of its own.</summary>
/// <param name="Usage">The member's disk now, or null if the member does not report it.</param>
/// <param name="IncomingBytes">The data that the member will receive, or null if no replica reports its size.</param>
internal sealed record DiskEstimate(NodeId Node, DiskUsage? Usage, long? IncomingBytes)
{
    // Keys differ in size, so an estimate needs a margin. A node warns at the same fraction of its database.
    private const int MarginDivisor = 10;

    /// <summary>The space for new values when the change ends. It is negative if the data does not fit.</summary>
    public long? FreeBytesAfter => Usage?.FreeBytes - IncomingBytes;

    /// <summary>Whether the change could fill the disk, or null if that is unknown.</summary>
    public bool? CouldFill => IncomingBytes switch
    {
        0 => false,
        { } incoming when Usage is not null => !Fits(Usage.FreeBytes, Usage.DataBytes, incoming),
        _ => null,
    };

    public static bool Fits(long freeBytes, long dataBytes, long incomingBytes) =>
        freeBytes - incomingBytes >= (dataBytes + incomingBytes) / MarginDivisor;

    public static string FormatBytes(long? bytes)
    {
        if (bytes is not { } known)
        {
            return "unknown";
        }

        var (unitBytes, unit) = Math.Abs(known) < (10L << 30) ? (1 << 20, "MiB") : (1 << 30, "GiB");
        return string.Create(CultureInfo.InvariantCulture, $"{(long)Math.Round((double)known / unitBytes):N0} {unit}");
    }
}
