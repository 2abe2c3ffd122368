namespace DynamoKv.Engine.Testing;

/// <summary>The kinds of <see cref="WorldProblem"/>.</summary>
internal enum WorldProblemKind
{
    /// <summary>Code ran outside the scheduler. The run cannot be replayed.</summary>
    Escape,

    /// <summary>The test waits for something that the world cannot complete.</summary>
    Deadlock,

    /// <summary>The run reached a limit, as an endless retry loop does. The run can be replayed.</summary>
    Limit,
}
