using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

/// <summary>Helpers for parsing and checking recorded histories in tests.</summary>
internal static class RecordedHistoryHelpers
{
    public const string CsvHeader = "client,call,key,value,start,end,outcome\n";

    public static RecordedHistory Parse(string text, RecordedHistoryOptions? options = null) =>
        RecordedHistory.Read(Encoding.UTF8.GetBytes(text), options);

    /// <summary>Parses CSV rows that have no header and are separated by semicolons.</summary>
    public static RecordedHistory ParseRows(string rows) =>
        Parse(CsvHeader + rows.Replace("; ", "\n", StringComparison.Ordinal));

    /// <summary>Checks one guarantee and returns its verdict.</summary>
    public static RecordedVerdict CheckGuarantee(this RecordedHistory recorded, string kind) =>
        Assert.Single(new RecordedJudge { Only = [kind] }.Check(recorded));

    /// <summary>Formats every field that a checker uses, for example "p1-2 Read x 'a' 3-4 Ok".</summary>
    public static string FormatRow(HistoryRow row) => string.Create(
        CultureInfo.InvariantCulture,
        $"{row.Operation} {row.Kind} {row.Key} {row.Written}{string.Join('+', row.Seen)} {row.Invoked.Microseconds / 1000}-{row.Returned?.Microseconds / 1000} {row.Outcome}");
}
