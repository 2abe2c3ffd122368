using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Parses a node selector, such as a node name, primary(key) or random(2), or a list of selectors.</summary>
internal sealed class NodeSelectorCodec : ScenarioValueCodec<NodeSelector>
{
    private static readonly string[] FunctionNames = ["primary", "replica", "fallback", "coordinator", "random", "all_except", "clients"];

    public static NodeSelectorCodec Instance { get; } = new();

    public override string ExpectedInput =>
        "a node name, a rack name, primary(key), replica(key, 1), fallback(key, 1), coordinator(step), random(1), all, all_except(A, B), event.node, or a list of these";

    public override string TypeName => "selector";

    public override JsonObject BuildJsonSchema() => new() { ["$ref"] = "#/$defs/selector" };

    public static JsonObject GetSchemaDefinition() => ScalarCodecs.CreateAnyOfSchema(
        new JsonObject { ["type"] = "string", ["description"] = $"Selects nodes. Use {Instance.ExpectedInput}." }, new JsonObject
        {
            ["type"] = "array",
            ["items"] = ScalarCodecs.CreateTypeSchema("string")
        });

    public override NodeSelector Parse(TextNode node, ScenarioParseContext scope)
    {
        if (node is TextNode.Sequence list)
        {
            return new NodeSelector.Several([.. list.Items.Select(item => Parse(item, scope))]);
        }

        if (node is not TextNode.Scalar scalar)
        {
            return ReportUnexpectedValue(node, scope);
        }

        try
        {
            return Parse(scalar.Value, scope.Racks);
        }
        catch (FormatException exception)
        {
            scope.ReportError(node, exception.Message);
            return new NodeSelector.All();
        }
    }

    public override string Format(NodeSelector value) => value.ToScenarioText();

    private static NodeSelector Parse(string text, HashSet<string> racks, int depth = 1)
    {
        // A stack overflow cannot be caught, so it would end the process.
        if (depth > YamlText.MaxDepth)
        {
            throw new FormatException($"The selector is nested more than {YamlText.MaxDepth} levels deep.");
        }

        text = text.Trim();
        var open = text.IndexOf('(', StringComparison.Ordinal);
        if (open < 0)
        {
            return text switch
            {
                "all" => new NodeSelector.All(),
                "clients" => new NodeSelector.Clients([]),
                "event.node" => new NodeSelector.OfEvent(),
                _ when racks.Contains(text) => new NodeSelector.Rack(text),
                _ when NodeId.IsValid(text) => new NodeSelector.One(new NodeId(text)),
                _ => throw new FormatException($"'{text}' is not a valid node selector. Use {Instance.ExpectedInput}."),
            };
        }

        if (!text.EndsWith(')'))
        {
            throw new FormatException($"The selector '{text}' is missing its closing parenthesis.");
        }

        var (name, arguments) = (text[..open], text[(open + 1)..^1]);
        return name switch
        {
            "primary" => new NodeSelector.Primary(ParseKey(arguments)),
            "coordinator" => new NodeSelector.Coordinator(arguments.Trim()),
            "random" => new NodeSelector.Random(ParseInteger(arguments)),
            "replica" => ParseKeyAndIndex(arguments, (key, index) => new NodeSelector.Replica(key, index)),
            "fallback" => ParseKeyAndIndex(arguments, (key, index) => new NodeSelector.Fallback(key, index)),
            "clients" => new NodeSelector.Clients([.. SplitArguments(arguments).Select(part => part.Trim())]),
            "all_except" => new NodeSelector.AllExcept([.. SplitArguments(arguments).Select(part => Parse(part, racks, depth + 1))]),
            _ => throw new FormatException($"Unknown selector '{name}'. {KeywordSuggestion.Format(name, FunctionNames)}"),
        };
    }

    // Splits at the last comma, because the key itself may contain commas.
    private static NodeSelector ParseKeyAndIndex(string arguments, Func<Key, int, NodeSelector> make)
    {
        var comma = arguments.LastIndexOf(',');
        return comma < 0
            ? throw new FormatException($"Expected a key and a number (such as 'cart, 1'), but found '{arguments}'.")
            : make(ParseKey(arguments[..comma]), ParseInteger(arguments[(comma + 1)..]));
    }

    // Splits at commas that are outside parentheses.
    private static IEnumerable<string> SplitArguments(string arguments)
    {
        var (start, depth) = (0, 0);
        for (var index = 0; index < arguments.Length; index++)
        {
            depth += arguments[index] switch { '(' => 1, ')' => -1, _ => 0 };
            if (arguments[index] == ',' && depth == 0)
            {
                yield return arguments[start..index];
                start = index + 1;
            }
        }

        yield return arguments[start..];
    }

    private static Key ParseKey(string text)
    {
        var name = text.Trim();
        if (name is not ['\'' or '"', ..] && PastedCharacter.Disguising(name) is { } pasted)
        {
            throw new FormatException($"The key '{name}' contains a character that is easy to overlook. {pasted.Advice}");
        }

        return Key.TryCreate(name.Trim('\'', '"'), out var key, out var problem) ? key : throw new FormatException(problem);
    }

    private static int ParseInteger(string text) =>
        int.TryParse(text, NumberStyles.AllowLeadingWhite | NumberStyles.AllowTrailingWhite, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new FormatException($"Expected an integer, but found '{text.Trim()}'.");
}
