using System.Text.Json;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Latencies;

namespace DynamoKv.Web.Api.Faults;

/// <summary>Reads and validates the JSON fields of a fault. Errors name the invalid field.</summary>
internal sealed class FaultFieldReader(string kind, JsonElement json)
{
    public const int MaxDurationDays = 366;

    private const int MaxNodes = 100;
    private const string DurationDescription = "a duration such as \"300ms\", \"15s\", \"10m\" or \"1h\"";

    private const string DelayDescription =
        "a duration such as \"300ms\", or a distribution such as {\"dist\": \"exponential\", \"mean\": \"30ms\"}";

    /// <summary>The longest delay that a fault adds. Larger samples of a distribution are capped.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(1);

    public FaultFieldReader AllowOnly(params string[] allowed)
    {
        if (json.ValueKind != JsonValueKind.Object)
        {
            throw ApiException.BadRequest($"The field '{kind}' must be an object. Allowed fields: {string.Join(", ", allowed)}.");
        }

        foreach (var property in json.EnumerateObject())
        {
            if (!allowed.Contains(property.Name))
            {
                throw ApiException.BadRequest(
                    $"Unknown field '{kind}.{property.Name}'. Allowed fields: {string.Join(", ", allowed)}.");
            }
        }

        return this;
    }

    public JsonElement? GetField(string name) => json.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value : null;

    public ApiException CreateInvalidFieldError(string name, string allowed) =>
        ApiException.BadRequest($"The field '{kind}.{name}' must be {allowed}.");

    public NodeId GetRequiredNode(string name) => GetOptionalNode(name) ?? throw CreateInvalidFieldError(name, "a node name");

    public NodeId? GetOptionalNode(string name) => GetField(name) switch
    {
        null => null,
        { ValueKind: JsonValueKind.Array } =>
            throw CreateInvalidFieldError(name, "one node name, not a list. Inject a separate fault for each node"),
        { } value => ParseNodeId(name, value),
    };

    /// <summary>Reads a field that contains a node name or an array of node names.</summary>
    public ImmutableArray<NodeId> GetNodes(string name) => GetField(name) switch
    {
        { ValueKind: JsonValueKind.Array } list => GetNodes(name, list, MaxNodes),
        { } one => [ParseNodeId(name, one)],
        null => throw CreateInvalidFieldError(name, "a node name or an array of node names"),
    };

    public ImmutableArray<NodeId> GetNodes(string name, JsonElement list, int maxCount) =>
        list.ValueKind == JsonValueKind.Array && list.GetArrayLength() is > 0 and var length && length <= maxCount
            ? [.. list.EnumerateArray().Select(one => ParseNodeId(name, one))]
            : throw CreateInvalidFieldError(name, $"specified using arrays of 1 to {maxCount} node names");

    public static TimeSpan ParseDuration(string field, string text) =>
        ScalarCodecs.TryParseDuration(text) is { TotalDays: >= -MaxDurationDays and <= MaxDurationDays } duration
            ? duration
            : throw ApiException.BadRequest($"The field '{field}' must be {DurationDescription}.");

    public TimeSpan? GetDuration(string name) => GetField(name) switch
    {
        null => null,
        { ValueKind: JsonValueKind.String } text => ParseDuration($"{kind}.{name}", text.GetString()!),
        _ => throw CreateInvalidFieldError(name, DurationDescription),
    };

    /// <summary>Reads a delay written as "300ms" or as a distribution of the scenario language.</summary>
    public Latency? GetDelay(string name)
    {
        if (GetField(name) is { ValueKind: JsonValueKind.Object } distribution)
        {
            return distribution.TryGetProperty("dist", out var type) && type.ToString() == "constant"
                ? CreateConstantDelay(name, ParseConstantDistribution(name, distribution))
                : ParseDistribution(name, distribution);
        }

        return GetDuration(name) is { } delay ? CreateConstantDelay(name, delay) : null;
    }

    public double? GetNumber(string name, double low, double high) => GetField(name) switch
    {
        null => null,
        { ValueKind: JsonValueKind.Number } number when number.TryGetDouble(out var value) && value >= low && value <= high => value,
        _ => throw CreateInvalidFieldError(name, string.Create(CultureInfo.InvariantCulture, $"a number from {low} to {high}")),
    };

    /// <summary>Reads a probability written as 0.05 or "5%".</summary>
    public double GetProbability(string name)
    {
        if (GetField(name) is not { ValueKind: JsonValueKind.String } text)
        {
            return GetNumber(name, 0, 1) ?? 0;
        }

        return text.GetString() is [.. var digits, '%'] && double.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var percent)
            && percent is >= 0 and <= 100
            ? percent / 100
            : throw CreateInvalidFieldError(name, "a number from 0 to 1, or a percentage such as \"5%\"");
    }

    public bool GetFlag(string name) => GetField(name)?.ValueKind switch
    {
        null or JsonValueKind.False => false,
        JsonValueKind.True => true,
        _ => throw CreateInvalidFieldError(name, "true or false"),
    };

    private Latency CreateConstantDelay(string name, TimeSpan delay) => delay >= TimeSpan.Zero && delay <= MaxDelay
        ? Latency.Constant(delay)
        : throw CreateInvalidFieldError(name, "between 0s and 1m");

    private TimeSpan ParseConstantDistribution(string name, JsonElement dist) =>
        new FaultFieldReader($"{kind}.{name}", dist).AllowOnly("dist", "value").GetDuration("value")
        ?? throw CreateInvalidFieldError(name, DelayDescription);

    private Latency ParseDistribution(string name, JsonElement dist)
    {
        string reason;
        try
        {
            var scope = new ScenarioParseContext();
            var delay = LatencyGrammar.Latency.Parse(YamlText.Parse(dist.GetRawText()), scope);
            if (scope.ErrorCount == 0)
            {
                return delay is ConstantLatency constant ? CreateConstantDelay(name, constant.Value) : delay;
            }

            reason = scope.Problems[0].Reason;
        }
        catch (TextException error)
        {
            reason = error.Message;
        }

        throw ApiException.BadRequest($"The field '{kind}.{name}' must be {DelayDescription}. {reason}");
    }

    private NodeId ParseNodeId(string name, JsonElement value) =>
        value.ValueKind == JsonValueKind.String && NodeId.TryParse(value.GetString(), out var node) ? node : throw CreateInvalidFieldError(name, "specified using valid node names");
}
