namespace DynamoKv.Client.Retries;

/// <summary>A token bucket that limits the extra load that a client's retries put on a failing cluster.</summary>
internal sealed class ClientRetryBudget(int capacity, TimeProvider time)
{
    private const double TokensPerSuccess = 0.25;
    private const double TokensPerSecond = 1;

    private readonly Lock _gate = new();
    private double _spent;
    private long _refilledAt = time.GetTimestamp();

    public void RecordSuccess()
    {
        lock (_gate)
        {
            _spent = Math.Max(0, _spent - TokensPerSuccess);
        }
    }

    public bool TrySpend()
    {
        lock (_gate)
        {
            var now = time.GetTimestamp();
            _spent = Math.Max(0, _spent - (time.GetElapsedTime(_refilledAt, now).TotalSeconds * TokensPerSecond));
            _refilledAt = now;
            if (_spent + 1 > capacity)
            {
                return false;
            }

            _spent++;
            return true;
        }
    }
}
