using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>A run's identity, origin and restrictions. Thread-safe.</summary>
public interface IRunInfo : IClusterState
{
    /// <summary>The name used in URLs: "main", or the ID of an additional run.</summary>
    string Name { get; }

    string Title { get; }

    ulong? Seed { get; }

    /// <summary>The scenario being run, or null for a real cluster.</summary>
    ScenarioFile? Scenario => null;

    /// <summary>The simulated time at which the run stops and is checked, or null if it never ends.</summary>
    Instant? EndTime => null;

    ArchiveStatus ArchiveStatus => new(null, null);

    /// <summary>A message that explains why this run replaced an earlier run, or null if it did not.</summary>
    string? ReplacementReason => null;

    /// <summary>Whether a program under test drives the run, so that merely viewing it must not advance it.</summary>
    bool IsTestCluster => false;

    /// <summary>Whether another visitor owns the run, in which case changes are made in a fork.</summary>
    bool IsOwnedByAnotherVisitor => false;

    /// <summary>Who may see the run on a server that has a teacher.</summary>
    RunPrivacy Privacy { get; }

    /// <summary>The actions that are unavailable in this run, and why.</summary>
    SessionRestrictions Restrictions { get; }
}
