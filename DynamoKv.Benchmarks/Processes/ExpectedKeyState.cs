using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>
/// The expected state of a key that only one client writes. An acknowledged value must stay visible until an
/// acknowledged write supersedes it, and must never reappear afterward. A write with an unknown outcome may or may not
/// be visible.
/// </summary>
public sealed class ExpectedKeyState(string key)
{
    private readonly HashSet<string> _liveValues = []; // Values that were acknowledged and not yet superseded.
    private readonly HashSet<string> _indeterminateValues = [];
    private readonly HashSet<string> _supersededValues = [];
    private readonly HashSet<string> _valuesInContext = []; // Values that the next write will supersede.
    private readonly HashSet<string> _possiblyDeletedValues = [];
    // Maps each write with an unknown outcome to the values that it may have superseded.
    private readonly Dictionary<string, HashSet<string>> _possiblySupersededValuesByWrite = [];
    private readonly RecentLineBuffer _recentOperations = new(16);

    public string Key => key;

    /// <summary>The context for the next write, or null if the client has none.</summary>
    public string? Context { get; private set; }

    /// <summary>The number of acknowledged writes and deletes.</summary>
    public int AcknowledgedWriteCount { get; private set; }

    /// <summary>Records an acknowledged write or delete.</summary>
    /// <param name="value">The written value, or null for a delete.</param>
    /// <param name="context">The context returned with the acknowledgement.</param>
    /// <param name="contextIncludesWrite">
    /// True if the context includes the write itself. It does not if the coordinator holds a sibling that the client
    /// has not read. The next write then becomes a sibling of this write.
    /// </param>
    public void RecordAcknowledgedWrite(string? value, string? context, bool contextIncludesWrite)
    {
        _liveValues.ExceptWith(_valuesInContext);
        _indeterminateValues.ExceptWith(_valuesInContext);
        _supersededValues.UnionWith(_valuesInContext);
        _valuesInContext.Clear();
        if (value is not null)
        {
            _liveValues.Add(value);
            if (contextIncludesWrite)
            {
                _valuesInContext.Add(value);
            }
        }

        Context = context;
        AcknowledgedWriteCount++;
        _recentOperations.Add($"{FormatValue(value)} acknowledged{(contextIncludesWrite ? "" : " but not included in the returned context")}");
    }

    /// <summary>Records a write with an unknown outcome. A null value represents a delete.</summary>
    public void RecordUnknownOutcome(string? value)
    {
        _recentOperations.Add($"{FormatValue(value)} had an unknown outcome");
        if (value is null)
        {
            _possiblyDeletedValues.UnionWith(_valuesInContext);
        }
        else if (_indeterminateValues.Add(value))
        {
            _possiblySupersededValuesByWrite.Add(value, [.. _valuesInContext]);
        }
    }

    /// <summary>
    /// Uses a read's context for the next write, which then supersedes all returned values. Does nothing if the read
    /// missed an acknowledged value that is still current.
    /// </summary>
    public void AdoptReadContext(string? context, IReadOnlyCollection<string> returnedValues)
    {
        if (context is null || _liveValues.Count == 0 || !_liveValues.IsSubsetOf(returnedValues))
        {
            return;
        }

        Context = context;
        _recentOperations.Add($"read {FormatValues(returnedValues)}");
        _valuesInContext.Clear(); // The new context includes only the values that this read returned.
        _valuesInContext.UnionWith(returnedValues);
    }

    /// <summary>Returns an error message if the values contradict the expected state, or null otherwise.</summary>
    public string? Validate(IReadOnlyCollection<string> returnedValues) =>
        FindViolation(returnedValues) is { } violation ? $"{violation} The client's most recent operations: {_recentOperations.ToString().ReplaceLineEndings("; ")}." : null;

    private string? FindViolation(IReadOnlyCollection<string> returnedValues)
    {
        var lost = _liveValues.FirstOrDefault(value => !returnedValues.Contains(value) && !MayBeSuperseded(value, returnedValues));
        var resurrected = returnedValues.FirstOrDefault(value => _supersededValues.Contains(value) && !_indeterminateValues.Contains(value));
        var phantom = returnedValues.FirstOrDefault(value => !_liveValues.Contains(value) && !_indeterminateValues.Contains(value));
        return lost is not null ? $"The write of '{lost}' to key '{key}' was acknowledged, but the cluster returns {FormatValues(returnedValues)}."
            : resurrected is not null ? $"The value '{resurrected}' of key '{key}' reappeared after an acknowledged write or delete had superseded it."
            : phantom is not null ? $"The cluster returns '{phantom}' for key '{key}', but that value was never written to the key."
            : null;
    }

    // A write or delete with an unknown outcome may have superseded the value.
    private bool MayBeSuperseded(string value, IReadOnlyCollection<string> returnedValues) =>
        _possiblyDeletedValues.Contains(value) || returnedValues.Any(other => _possiblySupersededValuesByWrite.TryGetValue(other, out var covered) && covered.Contains(value));

    private static string FormatValue(string? value) => value is null ? "delete" : $"'{value}'";

    private static string FormatValues(IReadOnlyCollection<string> returnedValues) =>
        returnedValues.Count == 0 ? "nothing" : string.Join(", ", returnedValues.Select(value => $"'{value}'"));
}
