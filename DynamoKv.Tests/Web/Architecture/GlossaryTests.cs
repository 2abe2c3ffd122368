// Checks that the glossary defines the main domain terms used in the code.
namespace DynamoKv.Tests.Architecture;

public sealed class GlossaryTests
{
    private static readonly string[] RequiredTerms =
    [
        "ring", "token", "virtual node", "partition", "preference list", "coordinator", "replica", "primary", "fallback",
        "sloppy quorum", "strict quorum", "hint", "hinted handoff", "context", "vector clock", "dot", "sibling", "tombstone",
        "read repair", "anti-entropy", "Merkle tree", "gossip", "member", "incarnation", "seed", "transfer", "run", "scenario",
        "fault", "operation", "history", "verdict",
    ];

    [Fact]
    public void Glossary_defines_every_required_term()
    {
        var lines = File.ReadAllLines(Repository.GetPath("docs/reference/glossary.md"));

        ProblemAssert.None(RequiredTerms.Where(term => !lines.Any(line => line.StartsWith($"| **{term}**", StringComparison.Ordinal))));
    }
}
