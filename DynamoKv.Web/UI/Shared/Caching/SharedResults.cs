namespace DynamoKv.Web.UI.Shared.Caching;

/// <summary>
/// A viewer's access to the cached results of one run. Only a page that may show the run to a whole class creates one.
/// All other pages use the default value, which computes every result and caches nothing.
/// </summary>
public readonly record struct SharedResults
{
    /// <summary>The allowance for a reader, whose size grows with the part of the log that it retains.</summary>
    private const long ReaderBytes = 512 * 1024;

    /// <summary>The allowance for each result's key, bookkeeping and fixed fields.</summary>
    private const long BaseBytes = 2 * 1024;

    /// <summary>The allowance for each shape, message or row of a result, including its text.</summary>
    private const long PartBytes = 512;

    private const int SizeStep = 16;

    private readonly ResultCache? _cache;
    private readonly object? _run;

    internal SharedResults(ResultCache cache, IClusterSession run) => (_cache, _run) = (cache, run);

    /// <summary>True if pictures are painted for a rounded size, so that similar screens share them.</summary>
    internal bool RoundsSizes { get; init; }

    internal bool IsEnabled => _cache is not null;

    /// <summary>Returns the length, in pixels, that a picture may use of the available length.</summary>
    internal int Round(int pixels) => RoundsSizes ? Math.Max(SizeStep, pixels - (pixels % SizeStep)) : pixels;

    /// <summary>Returns a result that no viewer may change.</summary>
    /// <param name="inputs">Everything that the result depends on, apart from the run's instance.</param>
    /// <param name="countParts">Counts the result's shapes, messages or rows, to estimate its size.</param>
    internal T Get<T>(object inputs, Func<T> compute, Func<T, long> countParts) => _cache is null
        ? compute()
        : _cache.Get(_run!, inputs, compute, result => BaseBytes + (countParts(result) * PartBytes));

    /// <summary>Returns markup, whose size is known exactly.</summary>
    internal MarkupString GetMarkup(object inputs, Func<MarkupString> render) => _cache is null
        ? render()
        : _cache.Get(_run!, inputs, render, markup => BaseBytes + (markup.Value.Length * sizeof(char)));

    /// <summary>
    /// Computes with an incremental reader. Viewers take turns with one reader, because otherwise each of them would
    /// have to read the events that it has skipped while others computed the results.
    /// </summary>
    /// <param name="own">The viewer's reader. It is used only if nothing is shared.</param>
    /// <param name="subject">Tells the readers of one type apart.</param>
    internal T Read<TReader, T>(TReader own, object subject, Func<TReader> createReader, Func<TReader, T> read)
        where TReader : class
    {
        var reader = _cache?.Get(_run!, subject, createReader, _ => ReaderBytes) ?? own;
        lock (reader)
        {
            return read(reader);
        }
    }
}
