using DynamoKv.Engine.Checking;

namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Checks that hints, anti-entropy and transfers rarely deliver the same row to a node twice.</summary>
/// <param name="allowance">The repeated bytes that are accepted beyond half of the needed bytes.</param>
internal sealed class ResendCheck(long allowance)
{
    private readonly Dictionary<long, KeyVersions[]> _inFlight = [];
    private readonly HashSet<(NodeId Receiver, Key Key, ulong Digest)> _delivered = [];
    private long _neededBytes;
    private long _repeatedBytes;
    private long _lastRepeat;

    public void ProcessEvent(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.MessageSent sent when GetRows(sent.Message) is [_, ..] rows:
                _inFlight[sent.Number] = rows;
                break;
            case WorldEvent.MessageDelivered delivered when _inFlight.Remove(delivered.Number, out var rows):
                Count(delivered.Receiver, rows, entry.Number);
                break;
            case WorldEvent.MessageDropped dropped: _inFlight.Remove(dropped.Number); break;
            default: break;
        }
    }

    public Violation? FindViolation() => _repeatedBytes <= (_neededBytes / 2) + allowance ? null : new Violation(
        "ResendsAreBounded",
        string.Create(
            CultureInfo.InvariantCulture,
            $"Recovery delivered {_neededBytes:N0} bytes of rows, and {_repeatedBytes:N0} bytes of them again."),
        [_lastRepeat]);

    private static KeyVersions[] GetRows(Message message) => message switch
    {
        Message.HintDelivery hint => [new(hint.Key, hint.Versions)],
        Message.SwapVersions swap => [.. swap.Offered],
        Message.VersionsSwapped swapped => [.. swapped.Rows],
        Message.TransferBatch batch => [.. batch.Rows.Select(row => new KeyVersions(row.Key, row.Versions))],
        Message.StrayRows stray => [.. stray.Rows.Select(row => new KeyVersions(row.Key, row.Versions))],
        _ => [],
    };

    private void Count(NodeId receiver, KeyVersions[] rows, long eventNumber)
    {
        foreach (var (key, versions) in rows)
        {
            if (_delivered.Add((receiver, key, versions.Digest)))
            {
                _neededBytes += versions.EncodedSize;
            }
            else
            {
                _repeatedBytes += versions.EncodedSize;
                _lastRepeat = eventNumber;
            }
        }
    }
}
