namespace DynamoKv.Tests.Testing.Hosted;

/// <summary>A user of a <see cref="ScriptedProgram"/>, which sends one request at a time.</summary>
/// <param name="Keys">The key of each request. The code after a 'yield' runs when that request gets its turn.</param>
internal sealed record ScriptedUser(string Name, IEnumerable<string> Keys)
{
    /// <summary>The milliseconds before the first request.</summary>
    public int Start { get; init; }

    /// <summary>The milliseconds between a response and the next request.</summary>
    public int Pause { get; init; }

    /// <summary>The user starts after all users of the earlier phases have finished.</summary>
    public int Phase { get; init; }

    public static ScriptedUser Repeat(string name, int requests) => new(name, Enumerable.Repeat(name, requests));
}
