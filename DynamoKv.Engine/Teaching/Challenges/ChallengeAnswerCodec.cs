using System.Text.Json.Nodes;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>Parses and formats an answer: a list of moves or a mapping of settings.</summary>
internal sealed class ChallengeAnswerCodec : ScenarioValueCodec<ChallengeAnswer>
{
    private static readonly ListCodec<LessonAct> Moves = new(LessonActionCodec.Instance);
    private static readonly DictionaryCodec<string> Settings = new("setting", ScalarCodecs.Text);

    public override string ExpectedInput => "a list of moves or a mapping of settings";

    public override JsonObject BuildJsonSchema() =>
        ScalarCodecs.CreateAnyOfSchema(Moves.BuildJsonSchema(), Settings.BuildJsonSchema());

    public override ChallengeAnswer Parse(TextNode node, ScenarioParseContext scope)
    {
        switch (node)
        {
            case TextNode.Sequence:
                return new() { Moves = Moves.Parse(node, scope) };
            case TextNode.Mapping:
                var settings = Settings.Parse(node, scope).Select(one => KeyValuePair.Create(one.Name, one.Value));
                return new() { Settings = ChallengeAnswer.Empty.Settings.SetItems(settings) };
            default:
                ReportUnexpectedValue(node, scope);
                return ChallengeAnswer.Empty;
        }
    }

    public override string Format(ChallengeAnswer value) => value.Settings.IsEmpty
        ? $"[{string.Join(", ", value.Moves.Select(MoveText.Format))}]"
        : Settings.Format([.. value.Settings.Select(setting => (setting.Key, setting.Value))]);

    public override IEnumerable<string>? FormatLines(ChallengeAnswer value) =>
        value.Moves.IsEmpty ? null : value.Moves.Select(move => $"- {MoveText.Format(move)}");
}
