using System.Diagnostics;
using DynamoKv.Benchmarks.Classrooms;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>Keeps a node's Cluster page open, and checks that the page keeps receiving updates.</summary>
internal sealed class OpenClusterPage(RealNode node)
{
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(30);

    private long _lastUpdate = Stopwatch.GetTimestamp();
    private TimeSpan _longestSilence;

    public int Updates { get; private set; }

    /// <summary>Runs until the token is canceled. Returns a message if the page stalled or closed, or null.</summary>
    public async Task<string?> RunAsync(CancellationToken stop)
    {
        using var http = new HttpClient();
        using var circuit = new CircuitClient(
            node.ClientAddress.GetLeftPart(UriPartial.Authority), new Dictionary<string, string>(), _ =>
            {
                Updates++;
                EndSilence();
            });
        try
        {
            await circuit.RunAsync(http, "/cluster", stop);
        }
        catch (Exception error) when (!stop.IsCancellationRequested)
        {
            return $"The Cluster page closed after {Updates:N0} updates: {error.Message}";
        }
        catch (OperationCanceledException)
        {
            EndSilence();
        }

        return _longestSilence > MaxSilence
            ? $"The Cluster page received no update for {_longestSilence.TotalSeconds:N0} seconds."
            : null;
    }

    private void EndSilence()
    {
        var silence = Stopwatch.GetElapsedTime(_lastUpdate);
        (_longestSilence, _lastUpdate) =
            (silence > _longestSilence ? silence : _longestSilence, Stopwatch.GetTimestamp());
    }
}
