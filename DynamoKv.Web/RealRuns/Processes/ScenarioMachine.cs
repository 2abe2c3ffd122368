using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Everything that a <see cref="ScenarioCluster"/> uses from the machine. Tests replace the parts.</summary>
internal sealed record ScenarioMachine
{
    public TimeProvider Time { get; init; } = TimeProvider.System;

    public string TemporaryFolder { get; init; } = Path.GetTempPath();

    public Func<MachineCapacity> MeasureCapacity { get; init; } = MachineCapacity.Measure;

    public Func<string, long?> GetFreeDiskBytes { get; init; } = DiskSpace.GetAvailableBytes;

    /// <summary>The first of the nodes' consecutive ports, or null to use <see cref="FindPorts"/>.</summary>
    public int? FirstPort { get; init; }

    public Func<int, int[]> FindPorts { get; init; } = FreePorts.FindConsecutive;

    public Func<ScenarioNodeArguments, Task<INodeProcess>> StartProcess { get; init; } = ChildNodeProcess.StartAsync;

    public Func<HttpMessageHandler> CreateHttpHandler { get; init; } =
        () => new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, UseCookies = false };
}
