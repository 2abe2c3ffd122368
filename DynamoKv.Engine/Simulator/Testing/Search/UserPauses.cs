using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Learns from the first run of a test how long its users pause between requests.</summary>
internal sealed class UserPauses(ImmutableArray<UserStep> first)
{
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

    /// <summary>Returns the longest pause of each user.</summary>
    public ImmutableDictionary<string, TimeSpan> GetLongest() => _pauses
        .GroupBy(pause => pause.Key.User, pause => pause.Value)
        .ToImmutableDictionary(user => user.Key, user => user.Max());

    private static (string User, int, ulong) Identify(UserStep step) => (step.User, step.Number, step.Content);
}
