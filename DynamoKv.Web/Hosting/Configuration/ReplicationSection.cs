using System.ComponentModel.DataAnnotations;
using DynamoKv.Engine.Networking.Handshakes;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>The protocol settings that an operator can change. Each corresponds to a field of a scenario.</summary>
internal sealed record ReplicationSection
{
    /// <summary>The options of a real node that has no settings.</summary>
    public static readonly NodeOptions Defaults = NodeOptions.AllFeatures with
    {
        Reaping = ReapingOptions.OfRealNode with { Retention = TimeSpan.FromHours(72) },
    };

    /// <summary>Use sloppy quorums unless a request specifies otherwise. All members must agree.</summary>
    public bool Sloppy { get; init; } = true;

    /// <summary>
    /// Whether a read repairs stale replicas after responding, before, or never. All members must agree.
    /// </summary>
    [AllowedValues("async", "sync", "off")] public string ReadRepair { get; init; } = "async";

    /// <summary>How long a fallback node keeps an undelivered hint that W replicas have. All members must agree.</summary>
    public TimeSpan? HintLifetime { get; init; }

    /// <summary>Time between two anti-entropy exchanges.</summary>
    public TimeSpan? AntiEntropyInterval { get; init; }

    /// <summary>
    /// Maximum rate at which a node copies keys to new replicas in a membership change. Default: no limit.
    /// </summary>
    [Range(1, 100_000_000)] public int? TransferKeysPerSecond { get; init; }

    /// <summary>
    /// Maximum rate at which this node receives hints, repairs, rebuilds and transfers together, such as 2MB/s or
    /// 16Mbit/s. Members may differ. If the senders also have a transfer rate, both limits apply. Default: off.
    /// </summary>
    public string? RecoveryRate { get; init; }

    /// <summary>How long a tombstone is kept before it can be reaped. All members must agree.</summary>
    public TimeSpan? TombstoneGrace { get; init; }

    /// <summary>
    /// How long this node keeps a client's delete, so that it can be undone.
    /// Default: 72h, or the grace period if that is longer than 72h or shorter than 1h.
    /// </summary>
    public TimeSpan? TombstoneRetention { get; init; }

    public static ReplicationSection From(NodeOptions node) => new()
    {
        Sloppy = node.Handoff?.IsSloppy ?? false,
        ReadRepair = node.ReadRepair.ToString().ToLowerInvariant(),
        HintLifetime = node.Handoff?.MaxAge,
        AntiEntropyInterval = node.AntiEntropy?.Every,
        TransferKeysPerSecond = node.Transfers.KeysPerSecond,
        RecoveryRate = node.RecoveryBytesPerSecond is { } rate ? ByteRateText.Format(rate) : null,
        TombstoneGrace = node.Reaping?.Grace,
    };

    public NodeOptions ApplyTo(NodeOptions node) => node with
    {
        ReadRepair = Enum.Parse<ReadRepairMode>(ReadRepair, ignoreCase: true),
        Handoff = node.Handoff is { } hints
            ? hints with { IsSloppy = Sloppy, MaxAge = HintLifetime ?? hints.MaxAge }
            : null,
        AntiEntropy = node.AntiEntropy is { } sync ? sync with { Every = AntiEntropyInterval ?? sync.Every } : null,
        Transfers = node.Transfers with { KeysPerSecond = TransferKeysPerSecond },
        RecoveryBytesPerSecond = ParseRecoveryRate(),
        Reaping = node.Reaping is { } reaping ? ApplyTo(reaping) : null,
    };

    /// <summary>Returns the settings that affect the guarantees. The intervals and rates may differ.</summary>
    public ImmutableArray<SharedSetting> GetSharedSettings() =>
    [
        new("--strict-quorum", Sloppy ? "off" : "on"),
        new("--read-repair", ReadRepair),
        new("--hint-lifetime", Format(HintLifetime)),
        new("--tombstone-grace", Format(TombstoneGrace)),
    ];

    private long? ParseRecoveryRate() =>
        RecoveryRate is null || RecoveryRate.Equals("off", StringComparison.OrdinalIgnoreCase) ? null
        : ByteRateText.TryParse(RecoveryRate, out var rate) ? rate
        : throw new SettingException(
            $"Invalid value '{RecoveryRate}' for --recovery-rate ({ServerOptions.SectionName}:Replication:"
            + $"{nameof(RecoveryRate)}). {ByteRateText.Advice} Use 'off' for no limit.");

    private ReapingOptions ApplyTo(ReapingOptions reaping)
    {
        var grace = TombstoneGrace ?? reaping.Grace;
        if (TombstoneRetention < grace)
        {
            throw new SettingException(
                $"--tombstone-retention ({DurationText.Exact(TombstoneRetention.Value)}) is shorter than the grace "
                + $"period ({DurationText.Exact(grace)}). Raise it, or lower --tombstone-grace on all members.");
        }

        // A grace period below the default asks for space to be freed early. A longer one never shortens the undo.
        var usesGrace = reaping.Retention is { } usual && (grace < reaping.Grace || grace > usual);
        var retention = usesGrace ? grace : reaping.Retention;
        return reaping with { Grace = grace, Retention = TombstoneRetention ?? retention };
    }

    // Members compare this text, so its format must not change between releases.
    private static string Format(TimeSpan? time) =>
        time is { } value ? FormattableString.Invariant($"{value.TotalSeconds}s") : "off";
}
