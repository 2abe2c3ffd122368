using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Defines the lesson check syntax for replica comparison, write buffers and membership.</summary>
internal static class ComparisonCheckGrammar
{
    private const int MaxKeys = 1_000_000;

    private static readonly ScenarioValueCodec<PeerStatus> PeerStatuses = ScalarCodecs.Choice(
        ("unknown", PeerStatus.Unknown), ("up", PeerStatus.Up), ("suspect", PeerStatus.Suspect), ("down", PeerStatus.Down));

    public static ImmutableArray<TaggedUnionCase<LessonCheck>> All { get; } =
    [
        CheckGrammar.DefineCheck("trees", "The Merkle trees of two nodes differ in a given number of keys. Only ranges that both nodes replicate are compared.",
            new MerkleTreesCheck(default, default, null),
            fields =>
            [
                RequiredNodeField(fields, "left", "First node to compare.", x => x.Left, (x, v) => x with { Left = v }),
                RequiredNodeField(fields, "right", "Second node to compare.", x => x.Right, (x, v) => x with { Right = v }),
                fields.DefineOptional("keys", "Exact number of keys that must differ. If omitted, at least one key must differ.", ScalarCodecs.Integer(0, MaxKeys),
                    x => x.Keys, (x, v) => x with { Keys = v }),
            ]),
        CheckGrammar.DefineCheck("compared", "Two nodes finished an anti-entropy exchange that sent fewer bytes than a full copy of their shared data.",
            new ComparisonCheck(default, default, 1, false),
            fields =>
            [
                RequiredNodeField(fields, "left", "First node to compare.", x => x.Left, (x, v) => x with { Left = v }),
                RequiredNodeField(fields, "right", "Second node to compare.", x => x.Right, (x, v) => x with { Right = v }),
                fields.Define("at_least", "Minimum number of differing keys.", ScalarCodecs.Integer(0, MaxKeys),
                    x => x.AtLeast, (x, v) => x with { AtLeast = v }),
                fields.Define("dry_run", "Whether the exchange must have been a dry run.", ScalarCodecs.Boolean,
                    x => x.IsDryRun, (x, v) => x with { IsDryRun = v }),
            ]),
        CheckGrammar.DefineCheck("waiting", "A version is in a node's memory but not yet on disk.",
            new WriteBufferCheck(default),
            fields => [fields.Define("key", "Key to check.", NameCodecs.Key, x => x.Key, (x, v) => x with { Key = v }, isRequired: true)]),
        CheckGrammar.DefineCheck("views", "Compares the membership views of all running nodes.",
            new MembershipViewsCheck(true, null),
            fields =>
            [
                fields.Define("agree", "Whether the nodes must agree (`true`) or disagree (`false`) on the membership.", ScalarCodecs.Boolean,
                    x => x.AreEqual, (x, v) => x with { AreEqual = v }, isRequired: true),
                fields.DefineOptional("member", "Member that every node must know about.", NameCodecs.Node,
                    x => x.Member, (x, v) => x with { Member = v }),
            ]),
        CheckGrammar.DefineCheck("opinion", "A node reports a given status for a peer.",
            new PeerStatusCheck(default, default, PeerStatus.Up),
            fields =>
            [
                RequiredNodeField(fields, "node", "Node to check.", x => x.Node, (x, v) => x with { Node = v }),
                RequiredNodeField(fields, "peer", "Peer whose status is checked.", x => x.Peer, (x, v) => x with { Peer = v }),
                fields.Define("is", "Expected status.", PeerStatuses, x => x.Status, (x, v) => x with { Status = v }, isRequired: true),
            ]),
    ];

    private static MappingField<T> RequiredNodeField<T>(MappingFieldFactory<T> fields, string name, string summary, Func<T, NodeId> get, Func<T, NodeId, T> set) =>
        fields.Define(name, summary, NameCodecs.Node, get, set, isRequired: true);
}
