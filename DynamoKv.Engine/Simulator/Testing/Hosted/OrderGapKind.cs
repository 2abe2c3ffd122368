namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>The reasons why a request that could have raced is missing from the orders of a test.</summary>
internal enum OrderGapKind
{
    /// <summary>The request has no user, so no plan can choose it.</summary>
    Unnamed,

    /// <summary>The request's route takes no turn.</summary>
    NoTurn,

    /// <summary>The request handles many keys in one turn.</summary>
    OneTurn,

    /// <summary>The batch has more than <see cref="UserTurns.MaxBatchLines"/> lines.</summary>
    LargeBatch,

    /// <summary>Several named users sent requests during the setup.</summary>
    BeforeFaults,

    /// <summary>Several named users sent requests after the test had settled.</summary>
    AfterFaults,
}
