namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>What is known about the disk of a member that does not report its status.</summary>
public enum FullDiskOutage
{
    /// <summary>The member reports its status, or its disk is not known to have been full.</summary>
    None,

    /// <summary>The member does not respond, and its disk was full when it last responded.</summary>
    WasFull,

    /// <summary>The member's process reports that its node has stopped and that its disk is full.</summary>
    StoppedAndFull,
}
