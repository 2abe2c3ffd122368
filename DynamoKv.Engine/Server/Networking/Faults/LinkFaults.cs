// The active link faults of a node and their effect on each message.
namespace DynamoKv.Engine.Networking.Faults;

/// <summary>
/// Tracks the faults injected into this node's links. Every fault expires automatically. When no faults exist, the
/// overhead is one field read. Thread-safe.
/// </summary>
internal sealed class LinkFaults(TimeProvider time, ulong seed, Action<TransportNotice>? noticed = null)
{
    public const int MaxFaults = 100;

    public static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    private readonly Lock _gate = new();
    private readonly DeterministicRandom _random = new(seed);
    private ImmutableArray<FaultEntry> _entries = [];
    private long _lastFaultNumber;

    private sealed record FaultEntry(long Number, LinkFault Fault, long EndsAt);

    /// <summary>The active faults, oldest first.</summary>
    public ImmutableArray<ActiveLinkFault> Active
    {
        get
        {
            var now = time.GetTimestamp();
            return [.. GetUnexpiredEntries().Select(entry => new ActiveLinkFault(entry.Number, entry.Fault, time.GetElapsedTime(now, entry.EndsAt)))];
        }
    }

    /// <summary>True if any fault exists, including expired faults that have not been pruned yet.</summary>
    internal bool HasFaults => !_entries.IsEmpty;

    /// <summary>Injects a fault for the given duration and returns its number.</summary>
    /// <exception cref="ArgumentException">The fault is invalid or too many faults are active.</exception>
    public long Add(LinkFault fault, TimeSpan lasts)
    {
        Validate(fault, lasts);
        var endsAt = time.GetTimestamp() + (long)(lasts.TotalSeconds * time.TimestampFrequency);
        long number;
        lock (_gate)
        {
            var unexpired = GetUnexpiredEntries();
            if (unexpired.Length >= MaxFaults)
            {
                throw new ArgumentException($"The limit of {MaxFaults} active faults has been reached. Heal a fault first.", nameof(fault));
            }

            number = ++_lastFaultNumber;
            _entries = unexpired.Add(new FaultEntry(number, fault, endsAt));
        }

        noticed?.Invoke(new TransportNotice(
            TransportNoticeKind.Fault, fault.Peer,
            $"Injected fault {number} (kind: {fault.Kind}, peer: {fault.Peer?.Value ?? "all"}, direction: {fault.Directions}, duration: {lasts})."));
        return number;
    }

    /// <summary>Heals a fault. Returns false if the fault is not active.</summary>
    public bool Remove(long number)
    {
        bool wasRemoved;
        lock (_gate)
        {
            var unexpired = GetUnexpiredEntries();
            var remaining = unexpired.RemoveAll(entry => entry.Number == number);
            wasRemoved = remaining.Length < unexpired.Length;
            _entries = remaining;
        }

        if (wasRemoved)
        {
            noticed?.Invoke(new TransportNotice(TransportNoticeKind.Fault, null, $"Fault {number} was healed."));
        }

        return wasRemoved;
    }

    internal bool IsBlocked(NodeId peer, LinkDirections direction) =>
        HasFaults && GetUnexpiredEntries().Any(entry => entry.Fault.Kind == LinkFaultKind.Block && AppliesTo(entry.Fault, peer, direction));

    internal LinkFaultEffect Evaluate(NodeId peer, LinkDirections direction)
    {
        var (copies, delay) = (1, TimeSpan.Zero);
        foreach (var (_, fault, _) in GetUnexpiredEntries())
        {
            if (!AppliesTo(fault, peer, direction) || !ShouldTrigger(fault))
            {
                continue;
            }

            switch (fault.Kind)
            {
                case LinkFaultKind.Duplicate: copies = 2; break;
                case LinkFaultKind.Delay: delay += DrawDelay(fault); break;
                default: return new LinkFaultEffect(0, TimeSpan.Zero);
            }
        }

        return new LinkFaultEffect(copies, delay);
    }

    private static void Validate(LinkFault fault, TimeSpan duration)
    {
        if (duration <= TimeSpan.Zero || duration > Longest)
        {
            throw new ArgumentException($"The fault duration must be greater than zero and at most {Longest.TotalMinutes:0} minutes.", nameof(duration));
        }

        if (fault.Probability is not (>= 0 and <= 1))
        {
            throw new ArgumentException("The fault probability must be between 0 and 1.", nameof(fault));
        }

        if (fault is { Kind: LinkFaultKind.Delay, DrawDelay: null }
            && (fault.Delay <= TimeSpan.Zero || fault.Delay > TimeSpan.FromMinutes(1)))
        {
            throw new ArgumentException("The message delay must be greater than zero and at most one minute.", nameof(fault));
        }
    }

    private static bool AppliesTo(LinkFault fault, NodeId peer, LinkDirections direction) =>
        (fault.Directions & direction) != 0 && (fault.Peer is null || fault.Peer == peer);

    private TimeSpan DrawDelay(LinkFault fault)
    {
        lock (_gate)
        {
            return fault.DrawDelay?.Invoke(_random) ?? fault.Delay;
        }
    }

    private bool ShouldTrigger(LinkFault fault)
    {
        if (fault.Kind == LinkFaultKind.Block || fault.Probability >= 1)
        {
            return true;
        }

        lock (_gate)
        {
            return _random.NextBool(fault.Probability);
        }
    }

    private ImmutableArray<FaultEntry> GetUnexpiredEntries()
    {
        var entries = _entries;
        if (entries.IsEmpty)
        {
            return entries;
        }

        var now = time.GetTimestamp();
        return entries.Any(entry => entry.EndsAt <= now) ? RemoveExpired(now) : entries;
    }

    private ImmutableArray<FaultEntry> RemoveExpired(long now)
    {
        lock (_gate)
        {
            return _entries = _entries.RemoveAll(entry => entry.EndsAt <= now);
        }
    }
}

/// <summary>The combined effect of the active faults on one message.</summary>
/// <param name="Copies">The number of times to deliver the message, or 0 to drop it.</param>
internal readonly record struct LinkFaultEffect(int Copies, TimeSpan Delay);
