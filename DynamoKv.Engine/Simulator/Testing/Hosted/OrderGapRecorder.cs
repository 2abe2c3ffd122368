namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Finds the first <see cref="OrderGap"/> of each kind in one run.</summary>
/// <remarks>An unnamed request before the first named request is setup, and one after the last is a check.</remarks>
internal sealed class OrderGapRecorder
{
    private readonly SortedDictionary<OrderGapKind, OrderGap> _gaps = [];
    private readonly SortedDictionary<string, string> _firstRequests = new(StringComparer.Ordinal);
    private readonly HashSet<string> _named = [];

    // It becomes a gap if a named user takes another turn.
    private OrderGap? _unnamed;
    private bool _hasSettled;

    /// <param name="kind">Why the request is missing from the orders, or null if it takes a turn.</param>
    public void RecordRequest(string user, string request, OrderGapKind? kind = null)
    {
        if (user == TestCluster.UnnamedUser)
        {
            _unnamed ??= _firstRequests.Count == 0 ? null : new(kind ?? OrderGapKind.Unnamed, user, request);
            return;
        }

        _named.Add(user);
        _firstRequests.TryAdd(user, request);
        if (_hasSettled)
        {
            AddIfSeveralUsers(OrderGapKind.AfterFaults);
        }
        else if (kind is { } reason)
        {
            _gaps.TryAdd(reason, new(reason, user, request));
        }
    }

    /// <summary>Notes that a named user has taken a turn among the ordered requests.</summary>
    public void RecordStep()
    {
        if (_unnamed is not null)
        {
            _gaps.TryAdd(_unnamed.Kind, _unnamed);
        }
    }

    /// <summary>Treats all earlier requests as the setup.</summary>
    public void StartFaults()
    {
        _gaps.Clear();
        AddIfSeveralUsers(OrderGapKind.BeforeFaults);
        _firstRequests.Clear();
        (_unnamed, _hasSettled) = (null, false);
    }

    public void EndFaults()
    {
        if (!_hasSettled)
        {
            _firstRequests.Clear();
            _hasSettled = true;
        }
    }

    /// <summary>Adds the gaps to a result. A test with fewer than two named users has none.</summary>
    public WorldRunResult AddTo(WorldRunResult result) =>
        result with { Gaps = _named.Count > 1 ? [.. _gaps.Values] : [] };

    private void AddIfSeveralUsers(OrderGapKind kind)
    {
        if (_firstRequests.Count > 1)
        {
            var (user, request) = _firstRequests.First();
            _gaps.TryAdd(kind, new(kind, user, request));
        }
    }
}
