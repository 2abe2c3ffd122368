using System.Collections.Frozen;
using DynamoKv.Engine.Tables;

namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>The column names and keywords of a generic CSV history. See docs/experiment/check-a-history.md.</summary>
internal static class CsvHistoryVocabulary
{
    private static readonly CsvColumnDefinition[] Columns =
    [
        new("client") { Synonyms = ["clientid", "process", "processid", "thread", "threadid", "worker", "session"] },
        new("call")
        {
            IsRequired = true,
            Synonyms = ["operation", "op", "optype", "operationtype", "action", "method", "command"],
            Abbreviations = ["f", "kind", "type"],
        },
        new("key") { Synonyms = ["keyname", "register", "object"], Abbreviations = ["k"] },
        new("value") { IsRequired = true, Synonyms = ["values", "val"], Abbreviations = ["v"] },
        new("expected") { Synonyms = ["expectedvalue", "oldvalue"] },
        new("start") { IsRequired = true, HoldsTimes = true, Synonyms = ["started", "begin", "invoke", "invoked"] },
        new("end")
        {
            IsRequired = true,
            HoldsTimes = true,
            Synonyms = ["ended", "finish", "finished", "return", "returned", "completed"],
        },
        new("outcome")
        {
            Synonyms = ["status", "statuscode", "httpstatus", "result"],
            Abbreviations = ["success", "ok"],
        },
    ];

    private static readonly FrozenDictionary<string, HistoryKind> Kinds = BuildKeywordTable(
        (HistoryKind.Read, "read get r"),
        (HistoryKind.Write, "write put set w cas"),
        (HistoryKind.Delete, "delete del remove"),
        (HistoryKind.Add, "add"));

    // "error" and "false" are deliberately absent: they do not say whether a write may have taken effect.
    private static readonly FrozenDictionary<string, HistoryOutcome> Outcomes = BuildKeywordTable(
        (HistoryOutcome.Ok, "ok done success succeeded true"),
        (HistoryOutcome.Fail, "fail failed"),
        (HistoryOutcome.Info, "info unknown timeout"));

    /// <summary>Returns the column definitions with the names that the user requested.</summary>
    public static CsvColumnDefinition[] GetColumns(ImmutableDictionary<string, string> requested) => Array.ConvertAll(
        Columns,
        column => column with { Option = $"--{column.Name}", Requested = requested.GetValueOrDefault(column.Name) });

    public static HistoryKind? FindKind(string word) => Kinds.TryGetValue(word, out var kind) ? kind : null;

    public static HistoryOutcome? FindOutcome(string word) =>
        Outcomes.TryGetValue(word, out var outcome) ? outcome : null;

    /// <summary>Returns the outcome that an HTTP status code implies, or null if the text is not such a code.</summary>
    public static HistoryOutcome? FindHttpOutcome(string text, HistoryKind kind) => text switch
    {
        // Spreadsheets and data frames write a column of integers with gaps as decimals, such as 200.0.
        [_, _, _, '.' or ',', _, ..] when !text.AsSpan(4).ContainsAnyExcept('0') => FindHttpOutcome(text[..3], kind),
        "200" or "201" or "204" or "300" => HistoryOutcome.Ok,
        "404" when kind == HistoryKind.Read => HistoryOutcome.Ok,
        "202" or "408" or "499" or ['5', >= '0' and <= '9', >= '0' and <= '9'] => HistoryOutcome.Info,
        ['4', >= '0' and <= '9', >= '0' and <= '9'] => HistoryOutcome.Fail,
        _ => null,
    };

    private static FrozenDictionary<string, T> BuildKeywordTable<T>(params (T Meaning, string Words)[] keywords) =>
        keywords.SelectMany(entry => entry.Words.Split(' ').Select(word => KeyValuePair.Create(word, entry.Meaning)))
            .ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);
}
