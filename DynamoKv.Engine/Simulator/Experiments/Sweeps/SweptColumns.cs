namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>
/// Maps swept parameters to table columns. Units move into the column name, as in "network.latency_ms", so that the
/// values are plain numbers.
/// </summary>
internal sealed class SweptColumns
{
    private readonly ImmutableArray<SweptScale?> _scales;

    private SweptColumns(ImmutableArray<string> names, ImmutableArray<SweptScale?> scales) =>
        (Names, _scales) = (names, scales);

    /// <summary>The column names, in sweep order.</summary>
    public ImmutableArray<string> Names { get; }

    public static SweptColumns Of(IReadOnlyList<ImmutableArray<(string Path, string Value)>> cells)
    {
        ArgumentNullException.ThrowIfNull(cells);
        if (cells.Count == 0)
        {
            return new SweptColumns([], []);
        }

        var scales = cells[0].Select((_, parameterIndex) => SweptScale.TryCreate(cells.Select(cell => cell[parameterIndex].Value))).ToImmutableArray();
        return new SweptColumns([.. cells[0].Zip(scales, (one, scale) => scale is { Unit.Length: > 0 } ? $"{one.Path}_{scale.Unit}" : one.Path)], scales);
    }

    public ImmutableArray<string> TextsOf(ImmutableArray<(string Path, string Value)> cell) =>
        [.. cell.Select((one, parameterIndex) => _scales[parameterIndex]?.NumbersByValue[one.Value].ToString("0.######", CultureInfo.InvariantCulture) ?? one.Value)];
}
