using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage;

/// <summary>Tests that a paused scan keeps its count while many rows change behind it.</summary>
public sealed class ScanAuditTests
{
    private readonly SortedSet<Key> _keys = new(Utf8KeyOrder.Instance);
    private readonly List<long> _totals = [];
    private readonly ScanAudit _audit;

    public ScanAuditTests() => _audit = new ScanAudit(ReadPage, () => false, _totals.Add);

    [Theory]
    [InlineData(10)]
    [InlineData(2_048)]
    [InlineData(5_000)]
    public void A_listing_that_continues_after_many_changes_counts_every_row(int added)
    {
        Add("user", 100);
        var last = _audit.Scan(owner: null, after: null, limit: 60, long.MaxValue)![^1].Key;
        Add("order", added);
        _keys.Remove(ToKey("user:0003"));
        _audit.RecordChange(ToKey("user:0003"), -1);

        Assert.Equal(40, _audit.Scan(owner: null, last, limit: 60, long.MaxValue)!.Count);
        Assert.Equal([99L + added], _totals);
    }

    [Fact]
    public void A_transfer_resumes_inside_its_page_after_many_changes_without_counting_again()
    {
        Add("user", 100);
        var page = _audit.Scan(this, after: null, limit: 60, long.MaxValue)!;
        Add("order", 5_000);

        Assert.Equal(70, _audit.Scan(this, page[29].Key, limit: 100, long.MaxValue)?.Count);
        Assert.Equal([5_100L], _totals);
    }

    private void Add(string prefix, int count)
    {
        foreach (var key in Enumerable.Range(0, count).Select(number => ToKey($"{prefix}:{number:0000}")))
        {
            _keys.Add(key);
            _audit.RecordChange(key, 1);
        }
    }

    private List<KeyValuePair<Key, SiblingSet>> ReadPage(Key? after, int limit, long bytes, out bool isLast)
    {
        var rest = _keys.Where(key => after is not { } start || _keys.Comparer.Compare(key, start) > 0).ToList();
        isLast = rest.Count <= limit;
        return [.. rest.Take(limit).Select(key => KeyValuePair.Create(key, CreateValue("milk")))];
    }
}
