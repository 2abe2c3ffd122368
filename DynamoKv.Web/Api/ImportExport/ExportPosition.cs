namespace DynamoKv.Web.Api.ImportExport;

/// <summary>A line's position in its export, which makes missing lines detectable.</summary>
/// <remarks>
/// Released versions reject a line with an unknown field. The position is therefore stored in the line's context, as
/// the name of the fastest replica, which an import does not use.
/// </remarks>
/// <param name="Number">The 1-based line number.</param>
internal readonly record struct ExportPosition(long Number, bool IsLast)
{
    /// <summary>Returns null if the context has no position, as in older exports.</summary>
    public static ExportPosition? Read(CausalContext? context) =>
        context?.FastestReplica?.Value.Split('-') is ["export", ("line" or "end") and var kind, var digits]
        && long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? new ExportPosition(number, kind == "end")
            : null;

    public CausalContext ToContext(VectorClock clock) => new(
        clock, new NodeId(string.Create(CultureInfo.InvariantCulture, $"export-{(IsLast ? "end" : "line")}-{Number}")));
}
