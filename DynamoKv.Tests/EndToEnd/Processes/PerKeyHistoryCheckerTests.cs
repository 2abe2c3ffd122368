// Tests that the per-key history checker detects each kind of violation.
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Tests.Processes;

public sealed class PerKeyHistoryCheckerTests
{
    private readonly ExpectedKeyState _expectedState = new("k");

    [Fact]
    public void Accepts_a_correct_history()
    {
        RecordWrite("1");
        RecordWrite("2");
        _expectedState.RecordUnknownOutcome("3");

        Assert.Null(_expectedState.Validate(["2"]));
        Assert.Null(_expectedState.Validate(["3"]));
        Assert.Null(_expectedState.Validate(["2", "3"]));
        RecordDelete();
        Assert.Null(_expectedState.Validate([]));
    }

    [Fact]
    public void Detects_a_lost_write()
    {
        RecordWrite("1");

        Assert.Equal(
            "The write of '1' to key 'k' was acknowledged, but the cluster returns nothing. "
            + "The client's most recent operations: '1' acknowledged.",
            _expectedState.Validate([]));
        RecordWrite("2");
        Assert.Contains("'2' to key 'k' was acknowledged, but the cluster returns '1'", _expectedState.Validate(["1"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Detects_a_resurrected_value()
    {
        RecordWrite("1");
        RecordDelete();

        Assert.Contains("'1' of key 'k' reappeared", _expectedState.Validate(["1"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Detects_a_false_sibling()
    {
        RecordWrite("1");
        RecordWrite("2");

        Assert.Contains("'1' of key 'k' reappeared", _expectedState.Validate(["1", "2"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Detects_a_lost_write_despite_another_write_with_an_unknown_outcome()
    {
        _expectedState.RecordUnknownOutcome("0");
        RecordWrite("1");

        Assert.NotNull(_expectedState.Validate(["0"]));
        Assert.Null(_expectedState.Validate(["0", "1"]));
    }

    [Fact]
    public void Delete_with_an_unknown_outcome_must_not_resurrect_an_older_value()
    {
        RecordWrite("1");
        RecordWrite("2");
        _expectedState.RecordUnknownOutcome(null);

        Assert.Null(_expectedState.Validate([]));
        Assert.Null(_expectedState.Validate(["2"]));
        Assert.NotNull(_expectedState.Validate(["1"]));
    }

    [Fact]
    public void Detects_a_superseded_value_that_reappears()
    {
        RecordWrite("1");
        _expectedState.RecordUnknownOutcome("2");
        _expectedState.AdoptReadContext("context", ["1", "2"]);
        RecordWrite("3");

        Assert.Null(_expectedState.Validate(["3"]));
        Assert.Contains("'2' of key 'k' reappeared", _expectedState.Validate(["2", "3"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Value_outside_the_context_of_a_write_may_survive_that_write()
    {
        RecordWrite("1");
        _expectedState.RecordUnknownOutcome("2");
        _expectedState.RecordUnknownOutcome("3");
        _expectedState.AdoptReadContext("earlier", ["1", "2"]);
        _expectedState.AdoptReadContext("later", ["1", "3"]);
        RecordWrite("4");

        Assert.Null(_expectedState.Validate(["2", "4"]));
        Assert.NotNull(_expectedState.Validate(["3", "4"]));
    }

    [Fact]
    public void Write_must_survive_as_a_sibling_if_the_returned_context_omits_it()
    {
        _expectedState.RecordAcknowledgedWrite("1", "context", contextIncludesWrite: false);
        RecordWrite("2");

        Assert.Null(_expectedState.Validate(["1", "2"]));
        Assert.Contains("'1' to key 'k' was acknowledged", _expectedState.Validate(["2"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Detects_a_lost_write_despite_an_earlier_delete_with_an_unknown_outcome()
    {
        RecordWrite("1");
        _expectedState.RecordUnknownOutcome(null);
        RecordWrite("2");

        Assert.NotNull(_expectedState.Validate([]));
    }

    [Fact]
    public void Detects_a_value_that_was_never_written()
    {
        RecordWrite("1");

        Assert.Contains("'other' for key 'k', but that value was never written", _expectedState.Validate(["1", "other"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Detects_a_dot_assigned_to_two_values()
    {
        var book = new DotUniquenessChecker();
        book.Record("a/1:1", "milk");
        book.Record("a/1:1", "milk");
        Assert.Empty(book.Violations);
        book.Record("a/1:1", "bread");

        Assert.Equal(["The dot a/1:1 was assigned to two different values: 'milk' and 'bread'."], book.Violations);
    }

    private void RecordWrite(string value) => _expectedState.RecordAcknowledgedWrite(value, "context", contextIncludesWrite: true);

    private void RecordDelete() => _expectedState.RecordAcknowledgedWrite(null, "context", contextIncludesWrite: true);
}
