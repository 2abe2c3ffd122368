using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Reads the client history and the fault periods from a log, a part at a time.</summary>
internal sealed class RunLogReader(ScenarioFile file)
{
    public HistoryReader History { get; } = new(RunEvidence.GetHistoryReaderOptions(file));

    public FaultPeriodCollector Faults { get; } = new();

    public int EntriesRead { get; private set; }

    public void Read(LogPrefix log, int maxEntries = int.MaxValue)
    {
        for (var last = EntriesRead + Math.Min(log.Count - EntriesRead, maxEntries); EntriesRead < last; EntriesRead++)
        {
            if (!log.IsTraffic(EntriesRead))
            {
                var entry = log[EntriesRead];
                History.Take(entry);
                Faults.Take(entry);
            }
        }
    }
}
