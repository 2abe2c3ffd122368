// Causal contexts held by a run's clients. They outlive the page, so a user who reopens the run can continue.
using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>
/// The causal contexts held by the user of a lesson's run. Thread-safe, because two pages may show the same run.
/// </summary>
/// <param name="UserContexts">The user's contexts, each with the event at which it was received.</param>
public sealed record RunClientContexts(ConcurrentDictionary<Key, (CausalContext Context, long Since)> UserContexts)
{
    public RunClientContexts()
        : this(new ConcurrentDictionary<Key, (CausalContext Context, long Since)>())
    {
    }

    /// <summary>Returns the contexts for a run that is forked at the given event.</summary>
    public RunClientContexts ForkAt(long eventNumber) => this with { UserContexts = new(UserContexts.Where(known => known.Value.Since <= eventNumber)) };
}

/// <summary>Associates causal contexts with each run for the lifetime of the run. Thread-safe.</summary>
public sealed class RunContextRegistry
{
    private readonly ConditionalWeakTable<IClusterSession, RunClientContexts> _contextsByRun = [];

    public RunClientContexts GetOrCreate(IClusterSession run) => _contextsByRun.GetValue(AuthorizedRun.Unwrap(run), static _ => new RunClientContexts());

    public void Set(IClusterSession run, RunClientContexts contexts) => _contextsByRun.AddOrUpdate(AuthorizedRun.Unwrap(run), contexts);
}
