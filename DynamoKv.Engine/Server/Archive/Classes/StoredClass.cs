namespace DynamoKv.Engine.Archive.Classes;

/// <summary>A class in the archive.</summary>
/// <param name="Records">The class's JSON records by key, which the pages define in <c>ClassRecords</c>.</param>
internal sealed record StoredClass(
    string Code, string TeacherKeyHash, DateTimeOffset ChangedAt, IReadOnlyDictionary<string, string> Records);
