namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>Options for parsing a history file.</summary>
public sealed record RecordedHistoryOptions
{
    /// <summary>The file format, or null to detect the format from the content of the file.</summary>
    public RecordedFormat? Format { get; init; }

    /// <summary>Maps standard CSV column names, such as "start", to the names that the file uses.</summary>
    public ImmutableDictionary<string, string> Columns { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The unit of CSV times: "s", "ms" (the default), "us" or "ns".</summary>
    public string? Unit { get; init; }

    /// <summary>The value of every key before the history started, or null if the keys had no value.</summary>
    public string? Initial { get; init; }

    /// <summary>The contents of rest.csv, which holds the run's final disk state, or null if unavailable.</summary>
    public string? AtRest { get; init; }

    /// <summary>Whether to ignore empty reads, which some clients record when they get no response.</summary>
    public bool NothingIsUnknown { get; init; }

    /// <summary>Returns an option that is set but does not apply to the format, or null if there is none.</summary>
    internal string? FindInapplicableOption(RecordedFormat format) =>
        format == RecordedFormat.Csv ? null
        : Unit is not null ? "--unit"
        : !Columns.IsEmpty ? $"--{Columns.Keys.Order(StringComparer.Ordinal).First()}"
        : format == RecordedFormat.Jepsen ? null
        : Initial is not null ? "--initial"
        : NothingIsUnknown ? "--nil-is-unknown"
        : null;
}
