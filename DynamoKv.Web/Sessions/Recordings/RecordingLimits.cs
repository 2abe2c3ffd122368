namespace DynamoKv.Web.Sessions.Recordings;

/// <summary>The limits of a recording file. The writer stops at them, and the reader refuses a larger file.</summary>
/// <param name="MaxBytes">The maximum size of the file, before and after decompression.</param>
/// <param name="MaxLineBytes">The maximum size of one event or other line.</param>
/// <param name="MaxItems">The maximum number of events, and the maximum number of operations.</param>
internal sealed record RecordingLimits(long MaxBytes, int MaxLineBytes, int MaxItems)
{
    public static RecordingLimits Default { get; } = new(256 << 20, 16 << 20, 500_000);
}
