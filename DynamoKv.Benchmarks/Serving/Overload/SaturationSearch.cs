namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>Finds the smallest number of connections that saturates a cluster, by doubling it.</summary>
internal static class SaturationSearch
{
    /// <summary>Ten times this number must fit in the open-file limit and the range of local ports.</summary>
    public const int MaxConnections = 1_280;

    private const double MinGain = 1.1;

    /// <summary>Returns the last number of connections that raised the rate by at least 10%.</summary>
    public static async Task<int> FindAsync(int connections, Func<int, Task<double>> measureRateAsync)
    {
        var rate = await measureRateAsync(connections);
        for (; 2 * connections <= MaxConnections; connections *= 2)
        {
            var next = await measureRateAsync(2 * connections);

            // One stall in a short step must not end the search early.
            next = next >= MinGain * rate ? next : await measureRateAsync(2 * connections);
            if (next < MinGain * rate)
            {
                break;
            }

            rate = next;
        }

        return connections;
    }
}
