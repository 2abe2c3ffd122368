namespace DynamoKv.Web.Api;

/// <summary>
/// How many bytes the next get of a batch is taken to bring. Its line does not say, so those before it do: the first is
/// taken for large, and what was read last counts most. One learns, another asks.
/// </summary>
internal sealed class ExpectedValue
{
    private const int LeastBytes = 8 * 1024; // bounds how many are under way when large values come without warning

    private volatile int _bytes = RequestBody.MaxValueBytes;

    public int Bytes => _bytes;

    /// <summary>A get was answered with these versions.</summary>
    public void Learn(SiblingSet versions)
    {
        var bytes = 0L;
        foreach (var sibling in versions.Siblings)
        {
            bytes += sibling.Value.Length;
        }

        _bytes = (int)Math.Clamp(Math.Max(bytes, _bytes - (_bytes / 4)), LeastBytes, BatchStream.MaxBytes);
    }
}
