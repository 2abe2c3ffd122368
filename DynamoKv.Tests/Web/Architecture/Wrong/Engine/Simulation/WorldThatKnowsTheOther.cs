// Layering test fixture: a simulator type that deliberately depends on SQLite storage.
using DynamoKv.Tests.Architecture.Wrong.Engine.Storage.Sqlite;

namespace DynamoKv.Tests.Architecture.Wrong.Engine.Simulation;

internal sealed class WorldThatKnowsTheOther
{
    public static DiskOfTheOtherWorld? Disk => null;
}
