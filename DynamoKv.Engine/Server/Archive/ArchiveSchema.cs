using DynamoKv.Engine.Archive.Classes;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Archive.Runs;

namespace DynamoKv.Engine.Archive;

/// <summary>The archive's schema migrations. A released migration must never change.</summary>
internal static class ArchiveSchema
{
    /// <summary>The SQLite application ID ("DyAr") that distinguishes archives from other databases.</summary>
    public const long ApplicationId = 0x44794172;

    /// <summary>The migration at index i upgrades the schema from version i to version i + 1.</summary>
    public static IReadOnlyList<string> Migrations { get; } =
    [
        RunTables.CreateTables, ExperimentTables.CreateTables, RunTables.AddNameColumn, RunTables.AddQuorumColumns,
        RunTables.AddActionsTable, ClassTables.CreateTables,
    ];
}
