using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// Says who may see a run on a server that has a teacher. Every run and every fork starts private, so a caller that
/// forgets to claim one hides it instead of exposing it.
/// </summary>
public sealed record RunPrivacy
{
    private const string PublicOwner = "everyone";

    private RunPrivacy()
    {
    }

    public static RunPrivacy Public { get; } = new() { IsPublic = true, CanBePublished = true };

    /// <summary>A new run, which only the teacher can see until its creator claims it.</summary>
    internal static RunPrivacy Unclaimed { get; } = new() { CanBePublished = true };

    /// <summary>A new run that may contain a solution, so it stays private even if a teacher claims it.</summary>
    internal static RunPrivacy Coursework { get; } = new();

    public bool IsPublic { get; private init; }

    /// <summary>The hash of the key of a private run's browser, or null if only the teacher may see the run.</summary>
    public string? Owner { get; private init; }

    /// <summary>The owner to archive. It marks a public run, because 0.12.0 stored students' runs as public.</summary>
    internal string? StoredOwner => IsPublic ? PublicOwner : Owner;

    private bool CanBePublished { get; init; }

    /// <summary>An archived run is private unless it is marked as public, or is the shared main run.</summary>
    internal static RunPrivacy Of(StoredRun run) =>
        run is { Name: RunRegistry.MainName } or { IsPrivate: false, Owner: PublicOwner }
            ? Public
            : new() { Owner = run.Owner };

    internal RunPrivacy ForFork() => IsPublic ? Unclaimed : this;

    /// <summary>Returns the privacy of a new run once its creator is known.</summary>
    /// <param name="owner">The owner if the run stays private.</param>
    /// <param name="mayPublish">True if the creator is a teacher or a script.</param>
    internal RunPrivacy Claim(string? owner, bool mayPublish) =>
        mayPublish && CanBePublished ? Public : new() { Owner = owner };
}
