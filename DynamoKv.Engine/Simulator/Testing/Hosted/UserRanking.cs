namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Ranks the users at each step of a run. A rank does not depend on which other users exist.</summary>
internal sealed class UserRanking(ulong seed)
{
    // Some races need users to alternate, and others need one user to send many requests in a row.
    private static readonly double[] RerankChances = [1, 0.5, 0.15];

    private readonly DeterministicRandom _random = new(seed);
    private readonly List<int> _rankings = [0];

    /// <summary>Returns a uniform value in [0, 1). The user with the lowest one goes first.</summary>
    public double GetRank(string user, int step)
    {
        while (_rankings.Count <= step)
        {
            var chance = RerankChances[_random.Stream("reranking").NextInt32(RerankChances.Length)];
            var isNew = _random.Stream(FormattableString.Invariant($"step {_rankings.Count - 1}")).NextBool(chance);
            _rankings.Add(_rankings[^1] + (isNew ? 1 : 0));
        }

        return _random.Stream(FormattableString.Invariant($"rank {_rankings[step]} {user}")).NextDouble();
    }

    /// <summary>Returns a uniform value in [0, 1) that is independent of the ranks and of the other steps.</summary>
    public double Draw(string purpose, int step) =>
        _random.Stream(FormattableString.Invariant($"draw {step} {purpose}")).NextDouble();
}
