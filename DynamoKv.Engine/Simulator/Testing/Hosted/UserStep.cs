namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>One turn of a named user, after a test's setup and before it settles.</summary>
internal sealed record UserStep(string User)
{
    /// <summary>The number of this user's earlier steps.</summary>
    public int Number { get; init; }

    /// <summary>The real time since the user's last response, or else since the first named request.</summary>
    public TimeSpan Pause { get; init; }

    /// <summary>The number of steps that all users had taken when the request arrived.</summary>
    public int Arrival { get; init; }

    /// <summary>A hash of the method and the key. It omits the value, which often has a timestamp.</summary>
    public ulong Content { get; init; }

    /// <summary>True if another user went first because the wait for this request ran out.</summary>
    public bool IsLate { get; init; }
}
