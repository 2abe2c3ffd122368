using System.Buffers;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>
/// Finds the first difference between two runs' event logs. Works in batches so that the caller can stay responsive.
/// Not thread-safe.
/// </summary>
internal sealed class ComparisonWalk : IDisposable
{
    private const int EventsPerBatch = 1_000;

    private readonly ComparedRun _left;
    private readonly ComparedRun _right;
    private readonly int _maxEvents;
    private readonly IEnumerator<LogEntry> _leftEntries;
    private readonly IEnumerator<LogEntry> _rightEntries;
    private readonly ArrayBufferWriter<byte> _leftBuffer = new();
    private readonly ArrayBufferWriter<byte> _rightBuffer = new();
    private long _commonPrefixLength;

    public ComparisonWalk(ComparedRun left, ComparedRun right, int mostEvents = RunComparison.MaxEvents)
    {
        ArgumentNullException.ThrowIfNull(left);
        ArgumentNullException.ThrowIfNull(right);
        (_left, _right, _maxEvents) = (left, right, mostEvents);
        (_leftEntries, _rightEntries) = (left.Log.GetEnumerator(), right.Log.GetEnumerator());
    }

    /// <summary>The result, or null while the comparison is in progress.</summary>
    public RunComparison? Result { get; private set; }

    /// <summary>Compares the next batch of events. Returns false once the result is available.</summary>
    public bool GoOn()
    {
        for (var remaining = EventsPerBatch; remaining > 0 && Result is null; remaining--)
        {
            var (one, other) = (_leftEntries.MoveNext() ? _leftEntries.Current : null, _rightEntries.MoveNext() ? _rightEntries.Current : null);
            if (one is not null && other is not null && _commonPrefixLength < _maxEvents && HaveSameContent(one, other))
            {
                _commonPrefixLength++;
            }
            else
            {
                Result = RunComparison.Of(_left, _right, _commonPrefixLength, one, other, isCut: _commonPrefixLength == _maxEvents && one is not null && other is not null);
            }
        }

        return Result is null;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _leftEntries.Dispose();
        _rightEntries.Dispose();
    }

    private bool HaveSameContent(LogEntry one, LogEntry other)
    {
        if (one == other)
        {
            return true;
        }

        if (one.At != other.At || one.Node != other.Node || one.Cause != other.Cause || one.What.GetType() != other.What.GetType())
        {
            return false;
        }

        _leftBuffer.ResetWrittenCount();
        _rightBuffer.ResetWrittenCount();
        LogLine.Write(_leftBuffer, one);
        LogLine.Write(_rightBuffer, other);
        return _leftBuffer.WrittenSpan.SequenceEqual(_rightBuffer.WrittenSpan);
    }
}
