namespace DynamoKv.Engine.Archive.Classes;

/// <summary>
/// Stores each class as a set of small records, so that the cost of a write does not depend on the size of the class.
/// A write is atomic and survives if the process is killed. A failure throws <see cref="StoreFullException"/> or
/// <see cref="StoreFailedException"/>. The pages use this interface because the static site cannot use SQLite.
/// </summary>
internal interface IClassStore
{
    IReadOnlyList<StoredClass> ReadAll();

    /// <summary>Adds or replaces records, and creates the class if necessary. A null value deletes a record.</summary>
    void Write(string code, string teacherKeyHash, DateTimeOffset now, IReadOnlyDictionary<string, string?> records);

    /// <summary>Deletes a class and overwrites its records on disk.</summary>
    void Delete(string code);
}
