namespace DynamoKv.Web.Api;

/// <summary>
/// Lines that came one right after the other. They go on together, to the node and out of the window: what each of them
/// would need for that costs more than the lines.
/// </summary>
internal sealed class BatchPart(ExpectedValue expected)
{
    private const int MaxLines = 128;
    private const int MaxLineBytes = 64 * 1024;
    private const long MaxBytes = BatchStream.MaxBytes / 4;

    private readonly List<BatchStep> _steps = new(MaxLines);
    private long _lineBytes;

    /// <summary>The lines, in their order.</summary>
    public IReadOnlyList<BatchStep> Steps => _steps;

    /// <summary>The bytes of the lines, and of the values that they are expected to read.</summary>
    public long Bytes { get; private set; }

    /// <summary>The room that its lines take at their node.</summary>
    public int Weight { get; private set; }

    /// <summary>Whether it is enough for one part.</summary>
    public bool IsFull => _steps.Count >= MaxLines || _lineBytes >= MaxLineBytes || Bytes >= MaxBytes;

    /// <summary>Adds the next line.</summary>
    public void Add(BatchStep step)
    {
        _steps.Add(step);
        Weight += step.Line is null ? 0 : step.Weight;
        _lineBytes += step.Size;
        Bytes += step.Size + (step.Line?.Kind == OperationKind.Get ? expected.Bytes : 0);
    }
}
