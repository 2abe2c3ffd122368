using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Defines the syntax of lesson questions that are generated from a run.</summary>
internal static class QuestionGrammar
{
    private static readonly MappingFieldFactory<LiveQuestion.FirstNode> FirstNodeFields = new(new LiveQuestion.FirstNode(default));
    private static readonly MappingFieldFactory<LiveQuestion.Winner> WinnerFields = new(new LiveQuestion.Winner(null));
    private static readonly MappingFieldFactory<LiveQuestion.HashesCompared> HashesComparedFields = new(new LiveQuestion.HashesCompared(default, default));

    public static ScenarioValueCodec<LiveQuestion> Question { get; } = new TaggedUnionCodec<LiveQuestion>(
        "a question (such as { about: first_node, key: cart })", "about",
        TaggedUnionCase<LiveQuestion>.ForSubtype("first_node", new MappingCodec<LiveQuestion.FirstNode>(
            "questions: first_node", "Asks which node is first in a key's preference list.", FirstNodeFields.Defaults,
            FirstNodeFields.Define("key",
                "Key to ask about, which does not need to exist. Each student gets a different suffix, such as "
                + "`cart-417`, unless the step's text names the key.",
                NameCodecs.Key,
                x => x.Key, (x, v) => x with { Key = v }, isRequired: true))),
        TaggedUnionCase<LiveQuestion>.ForSubtype("winner", new MappingCodec<LiveQuestion.Winner>(
            "questions: winner", "Asks which of a key's two most recent versions the store keeps.", WinnerFields.Defaults,
            WinnerFields.DefineOptional("key", "Key to ask about. Defaults to the last key written.", NameCodecs.Key,
                x => x.Key, (x, v) => x with { Key = v }))),
        TaggedUnionCase<LiveQuestion>.ForSubtype("hashes_compared", new MappingCodec<LiveQuestion.HashesCompared>(
            "questions: hashes_compared", "Asks how many Merkle tree hashes two replicas will compare.", HashesComparedFields.Defaults,
            HashesComparedFields.Define("node", "Node that starts the comparison.", NameCodecs.Node,
                x => x.Source, (x, v) => x with { Source = v }, isRequired: true),
            HashesComparedFields.Define("with", "Second node of the comparison.", NameCodecs.Node,
                x => x.Target, (x, v) => x with { Target = v }, isRequired: true))));
}
