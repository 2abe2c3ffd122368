using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

/// <summary>
/// Runs sequential clients against one atomic register or set, and records them with a clock that rarely ticks. The
/// history is linearizable until <see cref="CorruptReads"/> is called.
/// </summary>
internal sealed class CoarseClockHistory
{
    private static readonly string[] RegisterCalls = ["read", "read", "read", "write", "write", "cas", "delete"];
    private static readonly string[] SetCalls = ["read", "add"];
    private static readonly string[] Units = ["ns", "us", "ms"];

    private readonly DeterministicRandom _random;
    private readonly bool _isSet;
    private readonly int _valueCount;
    private readonly List<CoarseClockOperation> _unapplied = [];
    private readonly HashSet<int> _rejected = [];
    private readonly StringBuilder _edn = new();
    private string? _state;

    public CoarseClockHistory(int seed, int maxOperations, bool isSet = false)
    {
        (_random, _isSet) = (new DeterministicRandom((ulong)seed), isSet);
        _valueCount = _random.NextBool(0.3) ? 1_000 : 1 + _random.NextInt32(3);
        _state = Initial = !isSet && _random.NextBool(0.3) ? NextValue() : null;
        var running = new CoarseClockOperation?[1 + _random.NextInt32(4)];
        var (count, tickRate) = (2 + _random.NextInt32(maxOperations - 1), _random.NextDouble() * 0.4);
        for (long now = 998; Operations.Count < count || running.Any(one => one is not null);)
        {
            now += _random.NextBool(tickRate) ? 1 : 0;
            var client = _random.NextInt32(running.Length);
            if (running[client] is { } operation)
            {
                Complete(operation, now);
                running[client] = null;
            }
            else if (Operations.Count < count)
            {
                running[client] = Invoke(client, now);
            }

            if (_unapplied.Count > 0 && _random.NextBool(0.4))
            {
                Apply(_unapplied[_random.NextInt32(_unapplied.Count)]);
            }
        }
    }

    public List<CoarseClockOperation> Operations { get; } = [];

    public string? Initial { get; }

    /// <summary>Makes some reads return the value of a random operation.</summary>
    public CoarseClockHistory CorruptReads()
    {
        foreach (var read in Operations.Where(one => one.IsRead && _random.NextBool(0.4)))
        {
            read.Value = Operations[_random.NextInt32(Operations.Count)].Value;
        }

        return this;
    }

    /// <summary>Parses the history as a CSV file in a random unit, ordered by invocation or by client.</summary>
    public RecordedHistory ParseCsv()
    {
        var rows = _random.NextBool(0.5) ? Operations : [.. Operations.OrderBy(one => one.Client)];
        var options = new RecordedHistoryOptions { Initial = Initial, Unit = Units[_random.NextInt32(Units.Length)] };
        return RecordedHistoryHelpers.Parse(ToCsv(rows), options);
    }

    /// <summary>Parses the history as Jepsen wrote it, which is without the effect of corrupted reads.</summary>
    public RecordedHistory ParseEdn() =>
        RecordedHistoryHelpers.Parse(_edn.ToString(), new RecordedHistoryOptions { Initial = Initial });

    public override string ToString() => $"Initial value: {Initial}\n{ToCsv(Operations)}";

    private static string ToCsv(IEnumerable<CoarseClockOperation> rows) =>
        "client,call,key,value,expected,start,end,outcome\n" + string.Concat(rows.Select(one => string.Create(
            CultureInfo.InvariantCulture,
            $"c{one.Client},{one.Call},x,{one.Value},{one.Expected},{one.Start},{one.End},{FormatOutcome(one)}\n")));

    private static string FormatOutcome(CoarseClockOperation operation) =>
        operation.Outcome.ToString().ToLowerInvariant();

    private string NextValue() => _random.NextInt32(_valueCount).ToString(CultureInfo.InvariantCulture);

    private CoarseClockOperation Invoke(int client, long now)
    {
        var calls = _isSet ? SetCalls : RegisterCalls;
        var call = _isSet && Operations.Count == 0 ? "add" : calls[_random.NextInt32(calls.Length)];
        var operation = new CoarseClockOperation(Operations.Count, client, call, now)
        {
            Value = call is "read" or "delete" ? null : NextValue(),
            Expected = call != "cas" ? null : _random.NextBool(0.7) ? _state : NextValue(),
        };
        Operations.Add(operation);
        _unapplied.Add(operation);
        AppendEntry(operation, "invoke", now);
        return operation;
    }

    // An operation with an unknown outcome stays in the list, so it can take effect later or never.
    private void Complete(CoarseClockOperation operation, long now)
    {
        operation.End = now;
        if (_random.NextBool(0.12))
        {
            operation.Outcome = HistoryOutcome.Info;
        }
        else if (_random.NextBool(0.1) && _unapplied.Remove(operation))
        {
            operation.Outcome = HistoryOutcome.Fail;
        }
        else
        {
            if (_unapplied.Contains(operation))
            {
                Apply(operation);
            }

            operation.Outcome = _rejected.Contains(operation.Index) ? HistoryOutcome.Fail : HistoryOutcome.Ok;
        }

        AppendEntry(operation, FormatOutcome(operation), now);
    }

    private void Apply(CoarseClockOperation operation)
    {
        _unapplied.Remove(operation);
        if (operation.IsRead)
        {
            operation.Value = _state;
        }
        else if (operation.Call == "cas" && operation.Expected != _state)
        {
            _rejected.Add(operation.Index);
        }
        else
        {
            _state = _isSet && _state is not null
                ? string.Join('|', _state.Split('|').Append(operation.Value).Distinct())
                : operation.Value;
        }
    }

    private void AppendEntry(CoarseClockOperation operation, string type, long now)
    {
        var value = operation.Call == "cas" ? $"[{operation.Expected ?? "nil"} {operation.Value}]" : operation.Value;
        _edn.Append(CultureInfo.InvariantCulture, $"{{:process {operation.Client} :type :{type} :f :{operation.Call} ")
            .Append(CultureInfo.InvariantCulture, $":value {value ?? "nil"} :time {now}}}\n");
    }
}
