// Generators of random client histories for property tests.
using CsCheck;
using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Tests.Checking.Histories;

/// <summary>The random parameters from which one operation is built.</summary>
internal readonly record struct RandomOperationSpec(int Process, bool IsWrite, int StartTime, int Duration, int Choice, bool IsOpen);

/// <summary>Generates short histories in which many operations overlap and most reads return a recent value.</summary>
internal static class RandomHistories
{
    private static readonly Key RegisterKey = Key.Of("x");

    private static readonly Gen<RandomOperationSpec> OperationGenerator = Gen.Select(
        Gen.Int[0, 3], Gen.Bool, Gen.Int[0, 40], Gen.Int[0, 14], Gen.Int[0, 11], Gen.Int[0, 9],
        (process, isWrite, begin, length, choice, open) => new RandomOperationSpec(process, isWrite, begin, length, choice, open == 0));

    public static Gen<RandomOperationSpec[]> SmallOperationLists { get; } = OperationGenerator.Array[1, 7];

    public static Gen<RandomOperationSpec[]> OperationLists { get; } = OperationGenerator.Array[1, 24];

    /// <summary>Builds a single-register history with unique values and no deletes.</summary>
    public static History BuildRegisterHistory(RandomOperationSpec[] specs)
    {
        var writes = specs.Index().Where(pair => pair.Item.IsWrite).OrderBy(pair => pair.Item.StartTime).ToArray();
        return History.Of(specs.Index().Select(pair => pair.Item.IsWrite
            ? CreateRow(pair.Index, pair.Item) with { Kind = HistoryKind.Write, Written = new HistoryValue($"v{pair.Index}") }
            : CreateRow(pair.Index, pair.Item) with { Seen = PickReadResult(pair.Item, writes) }));
    }

    /// <summary>Builds a register history that reuses three values and includes compare-and-set operations.</summary>
    public static History BuildCompareAndSetHistory(RandomOperationSpec[] specs) => History.Of(specs.Index().Select(pair => pair.Item.IsWrite
        ? CreateRow(pair.Index, pair.Item) with
        {
            Kind = HistoryKind.Write,
            Written = new HistoryValue($"v{pair.Item.Choice % 3}"),
            Compared = pair.Item.Choice > 5 ? new HistoryValue(pair.Item.Choice == 11 ? null : $"v{pair.Item.Choice / 3 % 3}") : null,
        }
        : CreateRow(pair.Index, pair.Item) with { Seen = pair.Item.Choice == 11 ? [] : [new HistoryValue($"v{pair.Item.Choice % 3}")] }));

    /// <summary>Builds a history that combines several clients, contexts, siblings, deletes and failures.</summary>
    public static History BuildMixedHistory(RandomOperationSpec[] specs)
    {
        var writes = specs.Index().Where(pair => pair.Item.IsWrite).ToArray();
        return History.Of(specs.Index().Select(pair => pair.Item.IsWrite ? CreateMixedWrite(pair.Index, pair.Item) : CreateMixedRead(pair.Index, pair.Item, writes)));
    }

    /// <summary>Builds a history for a set that loses elements.</summary>
    public static History BuildSetHistory(RandomOperationSpec[] specs) => History.Of(specs.Index().Select(pair => pair.Item.IsWrite
        ? CreateRow(pair.Index, pair.Item) with { Kind = HistoryKind.Add, Written = new HistoryValue($"v{pair.Item.Choice}") }
        : CreateRow(pair.Index, pair.Item) with { Seen = PickSetElements(pair.Index) }));

    private static System.Collections.Immutable.ImmutableArray<HistoryValue> PickSetElements(int index) =>
        [.. Enumerable.Range(0, 12).Where(element => (element + index) % 5 < 2).Select(element => new HistoryValue($"v{element}"))];

    private static HistoryRow CreateRow(int index, RandomOperationSpec spec) => new()
    {
        Number = index + 1,
        Process = $"c{spec.Process}",
        Operation = $"c{spec.Process}-{index + 1}",
        Kind = HistoryKind.Read,
        Key = RegisterKey,
        Invoked = new Instant(spec.StartTime),
        Returned = spec.IsOpen ? null : new Instant(spec.StartTime + spec.Duration),
        Outcome = spec.IsOpen ? HistoryOutcome.Info : HistoryOutcome.Ok,
        Intended = new Instant(spec.StartTime - spec.Choice),
        BeginLine = (index * 2) + 1,
        EndLine = spec.IsOpen ? 0 : (index * 2) + 2,
    };

    // Usually returns the newest write that had started, but sometimes an older write, no value or a value that was
    // never written.
    private static System.Collections.Immutable.ImmutableArray<HistoryValue> PickReadResult(RandomOperationSpec read, (int Index, RandomOperationSpec Item)[] writes)
    {
        if (read.Choice == 11)
        {
            return [new HistoryValue("ghost")];
        }

        var started = writes.Where(write => write.Item.StartTime <= read.StartTime + (read.Choice % 3 == 0 ? read.Duration : 0)).ToArray();
        var place = started.Length - 1 - (read.Choice / 6);
        return place < 0 ? [] : [new HistoryValue($"v{started[place].Index}")];
    }

    private static HistoryRow CreateMixedWrite(int index, RandomOperationSpec spec)
    {
        var isDelete = spec.Choice % 4 == 3;
        return CreateRow(index, spec) with
        {
            Kind = isDelete ? HistoryKind.Delete : HistoryKind.Write,
            Written = new HistoryValue(isDelete ? null : $"v{index}", CreateDot(index)),
            Context = spec.Choice == 10 ? null : CreateClock(index, spec.Choice),
            Outcome = spec.IsOpen ? HistoryOutcome.Info : spec.Choice == 9 ? HistoryOutcome.Fail : HistoryOutcome.Ok,
        };
    }

    private static HistoryRow CreateMixedRead(int index, RandomOperationSpec spec, (int Index, RandomOperationSpec Item)[] writes)
    {
        var returned = writes.Where(write => ((write.Index * 7) + spec.Choice) % 5 == 0).ToArray();
        return CreateRow(index, spec) with
        {
            Seen = [.. returned.Select(write => new HistoryValue(write.Item.Choice % 4 == 3 ? null : $"v{write.Index}", CreateDot(write.Index)))],
            Context = returned.Aggregate(CreateClock(index, spec.Choice), (clock, write) => clock.Including(CreateDot(write.Index))),
        };
    }

    private static Dot CreateDot(int index) => new(new VersionActor(new NodeId($"w{index}"), 1), 1);

    private static VectorClock CreateClock(int index, int choice) =>
        Enumerable.Range(0, index).Where(other => (other + choice) % 3 == 0).Aggregate(VectorClock.Empty, (clock, other) => clock.Including(CreateDot(other)));
}
