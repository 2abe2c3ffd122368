// Layering test fixture: a SQLite storage type that the simulator must not depend on.
namespace DynamoKv.Tests.Architecture.Wrong.Engine.Storage.Sqlite;

internal sealed class DiskOfTheOtherWorld;
