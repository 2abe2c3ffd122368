using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Formats the CPU and memory usage of a process. Returns null for unreported values.</summary>
internal static class ProcessLoadFormatter
{
    private const double BytesPerMegabyte = 1024 * 1024;

    public static string? FormatCpu(ProcessLoad? load) => load?.Processors is { } share ? TextTemplate.Format("{0:0}%", share * 100) : null;

    public static string? FormatMemory(ProcessLoad? load) => load is null ? null : TextTemplate.Format(DashboardText.Megabytes, load.Memory / BytesPerMegabyte);
}
