using System.CommandLine;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The --ttl option, which takes a number of seconds or a duration as in a scenario file.</summary>
internal static class TimeToLiveOption
{
    public const string Name = "--ttl";

    // Longer numbers could overflow while they are converted to microseconds.
    private const int MaxLength = 16;

    public static Option<TimeSpan?> Create() => CliOptions.Create<TimeSpan?>(
        Name, "duration", "Time until the value expires, such as 90, 15m or 7d. Default: never.", text => Parse(text));

    private static TimeSpan Parse(string text)
    {
        var scope = new ScenarioParseContext();
        var scalar = new TextNode.Scalar(default, text is [.., >= '0' and <= '9'] ? text + "s" : text);
        var duration = text.Length <= MaxLength ? ScalarCodecs.Duration.Parse(scalar, scope) : TimeSpan.Zero;
        return scope.ErrorCount == 0 && duration > TimeSpan.Zero
            ? duration
            : throw CliOptions.CreateInvalidValueError(
                Name, text, "a positive number of seconds, or a duration such as 15m, 12h or 7d, up to ten years");
    }
}
