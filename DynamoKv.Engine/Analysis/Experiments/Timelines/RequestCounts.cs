using System.Text.Json.Serialization;
using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>A number of logical operations, and how many of them did not succeed, by cause.</summary>
internal readonly record struct RequestCounts(
    int Total,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int TooFewReplicas,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int Timeout,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int Overload,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int SiblingLimit,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int Other)
{
    /// <summary>The part of <see cref="Failed"/> whose outcome is unknown, whatever the cause.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Unknown { get; init; }

    /// <summary>The operations that failed or have an unknown outcome.</summary>
    [JsonIgnore]
    public int Failed => TooFewReplicas + Timeout + Overload + SiblingLimit + Other;

    public int this[FailureCause cause] => cause switch
    {
        FailureCause.TooFewReplicas => TooFewReplicas,
        FailureCause.Timeout => Timeout,
        FailureCause.Overload => Overload,
        FailureCause.SiblingLimit => SiblingLimit,
        _ => Other,
    };

    /// <summary>Returns the counts with one more operation, whose cause is null if it succeeded.</summary>
    public RequestCounts Add(FailureCause? cause) => cause switch
    {
        null => this with { Total = Total + 1 },
        FailureCause.TooFewReplicas => this with { Total = Total + 1, TooFewReplicas = TooFewReplicas + 1 },
        FailureCause.Timeout => this with { Total = Total + 1, Timeout = Timeout + 1 },
        FailureCause.Overload => this with { Total = Total + 1, Overload = Overload + 1 },
        FailureCause.SiblingLimit => this with { Total = Total + 1, SiblingLimit = SiblingLimit + 1 },
        _ => this with { Total = Total + 1, Other = Other + 1 },
    };

    public static RequestCounts operator +(RequestCounts left, RequestCounts right) => new(
        left.Total + right.Total, left.TooFewReplicas + right.TooFewReplicas, left.Timeout + right.Timeout,
        left.Overload + right.Overload, left.SiblingLimit + right.SiblingLimit, left.Other + right.Other)
    {
        Unknown = left.Unknown + right.Unknown,
    };
}
