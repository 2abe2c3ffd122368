namespace DynamoKv.Web.Sessions.Registry;

/// <summary>A run whose lifetime the registry manages. Idle runs other than the main run are closed.</summary>
internal interface IManagedRun : IClusterSession, IDisposable
{
    /// <summary>The time since the run was last viewed or called. Zero while it is in use.</summary>
    TimeSpan IdleTime { get; }
}
