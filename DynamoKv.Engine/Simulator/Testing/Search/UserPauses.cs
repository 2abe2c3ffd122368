using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Learns how long the users of a test pause between requests.</summary>
/// <remarks>
/// A pause in the first run applies to all steps of its user. A later one applies only to its own step, because it may
/// have come from a busy machine, and must not slow every run.
/// </remarks>
internal sealed class UserPauses(ImmutableArray<UserStep> first)
{
    // A user that waits for others is late again by about three times its last pause, and is worth no further wait.
    private const int MinGrowth = 4;

    private readonly Dictionary<(string User, int Number), TimeSpan> _stepPauses = [];

    private readonly Dictionary<(string User, int, ulong), TimeSpan> _pauses =
        first.ToDictionary(Identify, step => step.Pause);

    private readonly HashSet<(string, int, ulong)> _unconfirmed = [.. first.Select(Identify)];

    /// <summary>Measures each pause a second time, because compilation and empty caches slow the first run.</summary>
    public void Confirm(ImmutableArray<UserStep> steps)
    {
        foreach (var step in steps)
        {
            if (_unconfirmed.Remove(Identify(step)) && step.Pause < _pauses[Identify(step)])
            {
                _pauses[Identify(step)] = step.Pause;
            }
        }
    }

    /// <summary>Returns true if later runs will wait longer for a late step, and so can give it its turn.</summary>
    public bool TryLearn(UserStep late)
    {
        var key = (late.User, late.Number);
        if (late.Pause >= UserOrder.MaxWait || late.Pause <= _stepPauses.GetValueOrDefault(key) * MinGrowth)
        {
            return false;
        }

        _stepPauses[key] = late.Pause;
        return true;
    }

    /// <summary>Returns a case that waits for the known pauses of all users except the given ones.</summary>
    public WorldCase AddTo(WorldCase worldCase, IReadOnlySet<string> except) => worldCase with
    {
        Pauses = _pauses.Where(pause => !except.Contains(pause.Key.User))
            .GroupBy(pause => pause.Key.User, pause => pause.Value)
            .ToImmutableDictionary(user => user.Key, user => user.Max()),
        StepPauses = _stepPauses.Where(pause => !except.Contains(pause.Key.User)).ToImmutableDictionary(),
    };

    private static (string User, int, ulong) Identify(UserStep step) => (step.User, step.Number, step.Content);
}
