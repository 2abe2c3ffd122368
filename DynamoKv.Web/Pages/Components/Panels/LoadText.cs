namespace DynamoKv.Web.Components.Panels;

/// <summary>What a process takes of its machine, in words; null: it does not tell.</summary>
internal static class LoadText
{
    private const double Megabyte = 1024 * 1024;

    public static string? Processor(ProcessLoad? load) => load?.Processors is { } share ? TextTemplate.Fill("{0:0}%", share * 100) : null;

    public static string? Memory(ProcessLoad? load) => load is null ? null : TextTemplate.Fill(FigureText.Megabytes, load.Memory / Megabyte);
}
