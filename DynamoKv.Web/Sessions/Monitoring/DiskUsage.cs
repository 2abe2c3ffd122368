namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The disk space that a real node uses and has left.</summary>
/// <param name="DataBytes">The part of the database that is in use.</param>
/// <param name="FreeBytes">The space for new values, which excludes the node's reserve.</param>
/// <param name="VolumeBytes">The size of the volume that holds the node's folder.</param>
/// <param name="VolumeUsedBytes">The part of that volume that any program uses.</param>
/// <param name="IsLow">True if the node warns that its disk is nearly full or full.</param>
public sealed record DiskUsage(long DataBytes, long FreeBytes, long VolumeBytes, long VolumeUsedBytes, bool IsLow);
