using System.Security.Cryptography;
using System.Text.Json;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.Faults;

/// <summary>Parses a JSON fault request for a real node. The caller must check that its nodes exist.</summary>
internal static partial class FaultRequestParser
{
    public const int MaxDriftPpm = 100_000;

    private const int MaxGroups = 10;
    private const int MaxNodes = 100;

    public static readonly string[] AllowedFields = ["id", "for", "partition", "cut", "link", "clock", "disk", "crash", "pause"];

    /// <summary>Parses a fault and its duration, which is null if not specified.</summary>
    /// <exception cref="FaultRejectedException">The fault is supported only in a simulation.</exception>
    public static (FaultAction Fault, TimeSpan? Lasts) Parse(JsonElement body)
    {
        if (FindFaultKinds(body) is not [var kind])
        {
            throw ApiException.BadRequest(
                $"The request body must contain exactly one of these fields: {string.Join(", ", AllowedFields[2..])}.");
        }

        if (kind is "crash" or "pause")
        {
            throw new FaultRejectedException(
                "A real node cannot crash or pause itself. Use kill -KILL or kill -STOP on its process, then restart "
                + "or resume the process yourself.");
        }

        var fields = new FaultFieldReader(kind, body.GetProperty(kind));
        var id = ValidateId(body.GetOptionalString("id") ?? $"{kind}-{RandomNumberGenerator.GetHexString(8, lowercase: true)}");
        FaultAction fault = kind switch
        {
            "partition" => new PartitionAction(id, ParseGroups(fields.AllowOnly("groups"))),
            "cut" => new CutAction(id, fields.AllowOnly("from", "to").GetRequiredNode("from"), fields.GetNodes("to")),
            "link" => ParseLinkFault(id, fields.AllowOnly("from", "to", "delay", "loss", "duplicate")),
            "clock" => ParseClockFault(id, fields.AllowOnly("node", "offset", "drift_ppm")),
            _ => ParseDiskFault(id, fields.AllowOnly("node", "full", "slow")),
        };
        return (fault, body.GetOptionalString("for") is { } duration ? FaultFieldReader.ParseDuration("for", duration) : null);
    }

    private static List<string> FindFaultKinds(JsonElement body) => [.. AllowedFields[2..].Where(name => body.TryGetProperty(name, out _))];

    private static string ValidateId(string id) => IdPattern().IsMatch(id)
        ? id
        : throw ApiException.BadRequest(
            "The field 'id' must consist of 1 to 63 letters, digits or hyphens, and cannot start with a hyphen.");

    private static ImmutableArray<ImmutableArray<NodeId>> ParseGroups(FaultFieldReader fields)
    {
        var all = fields.GetField("groups");
        if (all is not { ValueKind: JsonValueKind.Array } groups || groups.GetArrayLength() is < 2 or > MaxGroups)
        {
            throw fields.CreateInvalidFieldError("groups", $"an array of 2 to {MaxGroups} arrays of node names");
        }

        ImmutableArray<ImmutableArray<NodeId>> read = [.. groups.EnumerateArray().Select(group => fields.GetNodes("groups", group, MaxNodes))];
        var duplicate = read.SelectMany(group => group).GroupBy(node => node).FirstOrDefault(same => same.Count() > 1);
        return duplicate is null ? read : throw ApiException.BadRequest(
            $"Node {duplicate.Key} appears more than once in 'groups'. A node can belong to only one group.");
    }

    private static LinkAction ParseLinkFault(string id, FaultFieldReader fields)
    {
        var link = new LinkAction(
            id, fields.GetOptionalNode("from"), fields.GetOptionalNode("to"), fields.GetDelay("delay") ?? Latency.Constant(TimeSpan.Zero),
            fields.GetProbability("loss"), fields.GetProbability("duplicate"));
        return !link.Delay.IsZero || link.Loss > 0 || link.Duplicate > 0
            ? link
            : throw ApiException.BadRequest("A link fault requires a 'delay', 'loss' or 'duplicate' value greater than zero.");
    }

    private static ClockAction ParseClockFault(string id, FaultFieldReader fields)
    {
        var offset = fields.GetDuration("offset") ?? TimeSpan.Zero;
        var drift = fields.GetNumber("drift_ppm", -MaxDriftPpm, MaxDriftPpm) ?? 0;
        return offset != TimeSpan.Zero || drift != 0
            ? new ClockAction(id, fields.GetRequiredNode("node"), offset, drift)
            : throw ApiException.BadRequest("A clock fault requires a nonzero 'offset' or 'drift_ppm' value.");
    }

    private static FaultAction ParseDiskFault(string id, FaultFieldReader fields)
    {
        var (isFull, delay) = (fields.GetFlag("full"), fields.GetDelay("slow"));
        return (isFull, delay) switch
        {
            (true, null) => new FullDiskAction(id, fields.GetRequiredNode("node")),
            (false, { IsZero: false }) => new SlowDiskAction(id, fields.GetRequiredNode("node"), delay),
            _ => throw ApiException.BadRequest(
                "A disk fault requires either \"full\": true or a \"slow\" delay greater than zero."),
        };
    }

    [GeneratedRegex("^[A-Za-z0-9][A-Za-z0-9-]{0,62}$")]
    private static partial Regex IdPattern();
}
