namespace DynamoKv.Web.Api.ImportExport;

/// <summary>A line's place in its export, which reveals missing lines and the cluster that was exported.</summary>
/// <remarks>
/// Released versions reject a line with an unknown field. The position is therefore stored in the line's context, as
/// the name of the fastest replica, which an import does not use.
/// </remarks>
/// <param name="Number">The 1-based line number.</param>
/// <param name="Cluster">The identity of the exported cluster, or null if it had none or the export is older.</param>
internal readonly record struct ExportPosition(long Number, bool IsLast, string? Cluster = null)
{
    /// <summary>Returns null if the context has no position, as in older exports.</summary>
    public static ExportPosition? Read(CausalContext? context) =>
        context?.FastestReplica?.Value.Split('-', 4)
            is ["export", ("line" or "end") and var kind, var digits, .. var rest]
        && long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? new ExportPosition(number, kind == "end", rest is [var cluster] ? cluster : null)
            : null;

    public CausalContext ToContext(VectorClock clock)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"export-{(IsLast ? "end" : "line")}-{Number}");
        return new(clock, new NodeId(Cluster is null ? name : $"{name}-{Cluster}"));
    }
}
