using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Marks a run that may contain a student's work on a lesson, a challenge or homework.</summary>
/// <param name="Owner">The hash of the key of the owner's browser, or null if the owner is unknown.</param>
public sealed record Coursework(string? Owner)
{
    internal static Coursework Unowned { get; } = new(Owner: null);

    /// <summary>
    /// Returns the mark of an archived run, or null. If the archive does not say what a run was, only the shared main
    /// run is known not to be coursework.
    /// </summary>
    internal static Coursework? Of(StoredRun run) =>
        (run.IsCoursework ?? run.Name != RunRegistry.MainName) ? new(run.Owner) : null;
}
