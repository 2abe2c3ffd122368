using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Tests.Processes;

/// <summary>Tests the ledger of the soak benchmark and the full disk tests.</summary>
public sealed class KeyLedgerTests
{
    // A write is a value, or "-" for a delete. A question mark means that its outcome is unknown.
    [Theory]
    [InlineData("a b", "b", true)]
    [InlineData("a b", "a", false)]
    [InlineData("a b", "a b", false)]
    [InlineData("a", "", false)]
    [InlineData("a -", "", true)]
    [InlineData("a -", "a", false)]
    [InlineData("a b?", "a", true)]
    [InlineData("a b?", "b", true)]
    [InlineData("a b?", "", false)]
    [InlineData("a -?", "", true)]
    [InlineData("a -? b", "", false)]
    [InlineData("a? b", "a b", true)]
    [InlineData("a? b", "a", false)]
    public void A_read_must_agree_with_the_writes(string writes, string read, bool isAllowed)
    {
        var ledger = new KeyLedger();
        foreach (var write in writes.Split(' '))
        {
            Action<string, string?> record = write.EndsWith('?') ? ledger.RecordUnknown : ledger.RecordAcknowledged;
            record("key", write[0] == '-' ? null : write[..1]);
        }

        var violation = ledger.FindViolation("key", read.Split(' ', StringSplitOptions.RemoveEmptyEntries));

        Assert.Equal(isAllowed, violation is null);
    }

    [Fact]
    public void A_deleted_key_takes_no_memory()
    {
        var ledger = new KeyLedger();

        ledger.RecordAcknowledged("key", "a");
        ledger.RecordAcknowledged("key", null);

        Assert.Empty(ledger.Keys);
    }
}
