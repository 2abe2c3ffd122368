using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// Says who may see a run on a server that has a teacher. Every run and every fork starts private, so a caller that
/// forgets to claim one hides it instead of exposing it.
/// </summary>
public sealed record RunPrivacy
{
    private const string PublicMark = "public";
    private const string SharedPrefix = "shared:";

    // 0.13.0 put this mark on a teacher's runs too, which may contain solutions.
    private const string FormerPublicMark = "everyone";

    private RunPrivacy()
    {
    }

    public static RunPrivacy Public { get; } = new() { IsPublic = true };

    /// <summary>A run that only the teacher can see, such as a new run until its creator claims it.</summary>
    internal static RunPrivacy Unclaimed { get; } = new();

    public bool IsPublic { get; private init; }

    /// <summary>The hash of the key of the browser that owns the run, or null if no browser owns it.</summary>
    public string? Owner { get; private init; }

    /// <summary>True if the run is public because a teacher chose to share it.</summary>
    internal bool IsShared => IsPublic && Owner is not null;

    /// <summary>The owner to archive. It marks a public run, because older releases stored too many as such.</summary>
    internal string? StoredOwner => IsShared ? SharedPrefix + Owner : IsPublic ? PublicMark : Owner;

    internal static RunPrivacy OwnedBy(string owner, bool isShared = false) =>
        new() { Owner = owner, IsPublic = isShared };

    /// <summary>An archived run is private unless it is marked as public or shared, or is the main run.</summary>
    internal static RunPrivacy Of(StoredRun run) => run switch
    {
        { Name: RunRegistry.MainName } or { Owner: PublicMark } => Public,
        { Owner: null or FormerPublicMark } => Unclaimed,
        { Owner: var owner } when owner.StartsWith(SharedPrefix, StringComparison.Ordinal) =>
            OwnedBy(owner[SharedPrefix.Length..], isShared: true),
        { Owner: var owner } => OwnedBy(owner),
    };

    internal RunPrivacy ForFork() => IsPublic ? Unclaimed : this;
}
