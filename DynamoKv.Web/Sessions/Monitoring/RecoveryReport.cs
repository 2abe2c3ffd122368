using DynamoKv.Engine.Node.Exchanges;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The share, rate and time left of a member's rebuild or catch-up, for every place that shows them.</summary>
internal sealed record RecoveryReport(NodeId Node, bool IsRebuild, RecoveryProgress Progress)
{
    // An average that decays never reaches zero, so a lower rate counts as none.
    private const double MinKeysPerSecond = 0.01;

    // Shorter pauses are normal, for example between two exchanges.
    private static readonly TimeSpan StalledAfter = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan MaxTimeLeft = TimeSpan.FromDays(365);

    /// <summary>The kind's name in the API and in metrics, which is also the reason of its stop blocker.</summary>
    public string Kind => GetKind(IsRebuild);

    /// <summary>The estimated share that is done, from 0 to 1, or null if the total is not known.</summary>
    public double? Share => TotalKeys is > 0 and var total ? (double)Progress.CopiedKeys / total : null;

    /// <summary>The estimated time left, or null if the total is not known or no keys are arriving.</summary>
    public TimeSpan? TimeLeft => IsCopying && Progress.RemainingKeys is > 0 and var keys
        && keys / Progress.KeysPerSecond is var seconds && seconds < MaxTimeLeft.TotalSeconds
            ? TimeSpan.FromSeconds(Math.Ceiling(seconds))
            : null;

    /// <summary>False for a recovery that has only compared so far, as after most restarts.</summary>
    public bool IsNotable => IsStalled || Progress.CopiedKeys > 0 || Progress.RemainingKeys > 0;

    private long? TotalKeys => Progress.CopiedKeys + Progress.RemainingKeys;

    private bool IsStalled => Progress.SinceLastProgress >= StalledAfter;

    private bool IsCopying => !IsStalled && Progress.KeysPerSecond >= MinKeysPerSecond;

    /// <summary>Returns null if the member is not recovering, or runs a release that reports no progress.</summary>
    public static RecoveryReport? From(NodeSnapshot? member) => member?.AntiEntropy?.Recovery is { } progress
        ? new(member.Self, member.IsRebuilding, progress)
        : null;

    public static IEnumerable<RecoveryReport> List(IEnumerable<NodeSnapshot?> members) =>
        members.Select(From).OfType<RecoveryReport>();

    public static string GetKind(bool isRebuild) => isRebuild ? "rebuilding" : "catching_up";

    public string Describe()
    {
        var rate = IsCopying ? $", at {DescribeRate()}" : "";
        var left = TimeLeft is { } time ? $", with about {DurationText.Coarse(time)} left" : "";
        var stall = IsStalled ? $" It has made no progress for {DurationText.Coarse(Progress.SinceLastProgress)}." : "";
        return $"The {(IsRebuild ? "rebuild" : "catch-up")} of {Node} {DescribeAmount()}{rate}{left}.{stall}";
    }

    // The share is rounded down, so that an unfinished recovery never shows 100%.
    private string DescribeAmount() => Progress switch
    {
        { RemainingKeys: > 0 and var remaining, CopiedKeys: var copied } =>
            $"is {FormatInteger(copied * 100 / (copied + remaining))}% done "
            + $"({FormatInteger(copied)} of about {FormatCount(copied + remaining, "key")})",
        { CopiedKeys: 0 } => "has found no keys to copy yet",
        { RemainingKeys: null } => $"has copied {FormatCount(Progress.CopiedKeys, "key")} of an unknown total",
        _ => $"has copied the {FormatCount(Progress.CopiedKeys, "key")} that it has found so far",
    };

    private string DescribeRate()
    {
        var (keys, bytes) = (Progress.KeysPerSecond, Progress.BytesPerSecond);
        var keyRate = keys >= 10 ? FormatInteger((long)Math.Round(keys)) : FormatDecimal(keys, keys >= 1 ? 1 : 2);
        var byteRate = bytes >= 999_950 ? $"{FormatDecimal(bytes / 1e6, 1)} MB/s"
            : bytes >= 999.5 ? $"{FormatDecimal(bytes / 1e3, 1)} kB/s"
            : $"{FormatDecimal(bytes, 0)} B/s";
        return $"{keyRate} keys/s ({byteRate})";
    }
}
