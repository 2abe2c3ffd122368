namespace DynamoKv.Engine.Scenarios;

/// <summary>Says which quorums a scenario file gives as "majority", so that they follow N when it changes.</summary>
internal readonly record struct MajorityQuorums(bool Read, bool Write)
{
    public const string Keyword = "majority";

    /// <summary>The size that stands for the keyword until N is known.</summary>
    public const int Unresolved = 0;

    public static MajorityQuorums Find(Quorum unresolved) =>
        new(unresolved.R == Unresolved, unresolved.W == Unresolved);

    /// <summary>Replaces each keyword with its size.</summary>
    public static Quorum Resolve(Quorum quorum) => quorum with
    {
        R = quorum.R == Unresolved ? GetSize(quorum) : quorum.R,
        W = quorum.W == Unresolved ? GetSize(quorum) : quorum.W,
    };

    /// <summary>Restores the keywords, except for a quorum that has since been set to another size.</summary>
    public Quorum Unresolve(Quorum quorum) => quorum with
    {
        R = Read && quorum.R == GetSize(quorum) ? Unresolved : quorum.R,
        W = Write && quorum.W == GetSize(quorum) ? Unresolved : quorum.W,
    };

    private static int GetSize(Quorum quorum) => (quorum.N / 2) + 1;
}
