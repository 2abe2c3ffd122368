namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Decides how a lost connection ends. Some HTTP libraries retry only after a clean close.</summary>
internal sealed class ConnectionEndings(ulong seed)
{
    private readonly Dictionary<string, DeterministicRandom> _streams = [];

    /// <summary>Returns true if the user's next lost connection is reset, and false if it is closed cleanly.</summary>
    public bool TakeIsReset(string user)
    {
        if (!_streams.TryGetValue(user, out var random))
        {
            _streams[user] = random = new DeterministicRandom(seed).Stream($"endings {user}");
        }

        return random.NextBool(0.5);
    }
}
