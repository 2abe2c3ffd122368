namespace DynamoKv.Benchmarks.Serving.Bulk;

/// <summary>An operation that the "bulk" benchmark times.</summary>
/// <param name="Name">The name in the --workloads option.</param>
/// <param name="Label">The name in the results.</param>
/// <param name="Target">The longest acceptable time, relative to <see cref="Write"/>.</param>
/// <param name="Requires">An operation that must run earlier.</param>
public sealed record BulkOperation(string Name, string Label, double? Target = null, BulkOperation? Requires = null)
{
    internal const int UndoneDeletes = 500;

    /// <summary>The baseline, which always runs.</summary>
    public static BulkOperation Write { get; } = new("write", "batched puts");

    public static BulkOperation Gets { get; } = new(Workload.BatchedGets.Name, "batched gets");

    public static BulkOperation Keys { get; } = new("keys", "keys", 0.5);

    public static BulkOperation ChangedKeys { get; } = new("changed-keys", "keys --changed-from", 0.6);

    public static BulkOperation Export { get; } = new("export", "backup --export");

    public static BulkOperation Backup { get; } = new("backup", "backup --all");

    public static BulkOperation Undo { get; } = new("undo", $"undo of {UndoneDeletes} deletes", 1.0, Backup);

    public static BulkOperation Deletes { get; } = new("deletes", "batched deletes without contexts", 1.6);

    public static BulkOperation FirstKeys { get; } = new("first-keys", "first ten keys after deletes", 0.2, Deletes);

    public static BulkOperation Restore { get; } = new("restore", "restore --url into a new cluster", 1.6, Backup);

    /// <summary>The operations that can be selected, in the order in which they run.</summary>
    public static IReadOnlyList<BulkOperation> All { get; } =
        [Gets, Keys, ChangedKeys, Export, Backup, Undo, Deletes, FirstKeys, Restore];
}
