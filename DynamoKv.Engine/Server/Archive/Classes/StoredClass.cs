namespace DynamoKv.Engine.Archive.Classes;

/// <summary>A class in the archive.</summary>
/// <param name="Records">The class's JSON records by key, as described in docs/reference/formats.md.</param>
internal sealed record StoredClass(
    string Code, string TeacherKeyHash, DateTimeOffset ChangedAt, IReadOnlyDictionary<string, string> Records);
