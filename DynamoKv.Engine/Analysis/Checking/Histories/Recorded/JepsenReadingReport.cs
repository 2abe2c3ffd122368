using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>Collects what was interpreted or ignored while reading a Jepsen history, and describes it.</summary>
internal sealed class JepsenReadingReport
{
    private const int MaxListedFields = 12;
    private const int MaxFieldNameLength = 40;

    private readonly SortedDictionary<JepsenRemark, (int Count, int FirstLine)> _remarks = [];
    private readonly HashSet<string> _ignoredFields = new(StringComparer.Ordinal);

    public void Count(JepsenRemark remark, int line) =>
        _remarks[remark] = _remarks.TryGetValue(remark, out var known)
            ? (known.Count + 1, Math.Min(known.FirstLine, line))
            : (1, line);

    public void IgnoreField(ReadOnlySpan<char> name)
    {
        if (_ignoredFields.Count <= MaxListedFields)
        {
            _ignoredFields.GetAlternateLookup<ReadOnlySpan<char>>()
                .Add(name[..Math.Min(name.Length, MaxFieldNameLength)]);
        }
    }

    public ImmutableArray<string> ToLines(string keySource, bool hasTimes) =>
    [
        $"Fields: client from process, call from f, outcome from type, value from value, {keySource}.",
        hasTimes ? "Times: from time, in nanoseconds. The order of the entries determines the order of operations."
            : "Times: none used. The order of the entries determines the order of operations.",
        .. _remarks.Where(remark => hasTimes || remark.Key != JepsenRemark.MissingTime).Select(remark =>
            Invariant($"{Describe(remark.Key, remark.Value.Count)} (first on line {remark.Value.FirstLine}).")),
        .. DescribeIgnoredFields(),
    ];

    private string[] DescribeIgnoredFields()
    {
        var names = string.Join(", ", _ignoredFields.Order(StringComparer.Ordinal).Take(MaxListedFields));
        var more = _ignoredFields.Count > MaxListedFields ? " and more" : "";
        return _ignoredFields.Count == 0 ? [] : [$"Ignored fields: {names}{more}."];
    }

    private static string Describe(JepsenRemark remark, int count)
    {
        var (entries, writes) = (FormatCount(count, "entry", "entries"), FormatCount(count, "write", "writes"));
        return remark switch
        {
            JepsenRemark.ValueFromCompletion => $"Value taken from the completion instead of the invocation: {writes}",
            JepsenRemark.StatusInCompletion => $"Status in the completion not used as the value: {writes}",
            JepsenRemark.NilWrite => $"Read as a delete: {writes} of nil",
            JepsenRemark.NilReadIgnored =>
                $"Ignored for --nil-is-unknown: {FormatCount(count, "read", "reads")} of nil",
            JepsenRemark.NeverCompleted =>
                $"Outcome unknown: {FormatCount(count, "invocation", "invocations")} without a completion",
            JepsenRemark.MissingTime => $"Kept in file order: {entries} without a numeric time",
            JepsenRemark.BackwardTime => $"Kept in file order: {entries} whose time goes backward",
            JepsenRemark.BackwardIndex => $"Kept in file order: {entries} whose index goes backward",
            JepsenRemark.Nemesis => $"Ignored: {entries} of the nemesis",
            JepsenRemark.Informational => $"Ignored: {entries} of type info without an invocation",
            _ => $"Ignored: {FormatCount(count, "line", "lines")} without an operation",
        };
    }
}
