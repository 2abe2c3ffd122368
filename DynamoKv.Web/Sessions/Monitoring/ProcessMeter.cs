namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Samples the CPU and memory usage of this process. Thread-safe.</summary>
public sealed class ProcessMeter(TimeProvider time)
{
    private static readonly TimeSpan MinSampleInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private long _lastSampleTimestamp = time.GetTimestamp();
    private TimeSpan _lastCpuTime = Environment.CpuUsage.TotalTime;
    private ProcessLoad _load = new(null, Environment.WorkingSet);

    /// <summary>Returns the latest usage, taking a new sample at most once per second.</summary>
    public ProcessLoad Sample()
    {
        lock (_gate)
        {
            if (time.GetElapsedTime(_lastSampleTimestamp) is var elapsed && elapsed >= MinSampleInterval)
            {
                var cpuTime = Environment.CpuUsage.TotalTime;
                _load = new ProcessLoad((cpuTime - _lastCpuTime) / elapsed, Environment.WorkingSet);
                (_lastSampleTimestamp, _lastCpuTime) = (time.GetTimestamp(), cpuTime);
            }

            return _load;
        }
    }
}
