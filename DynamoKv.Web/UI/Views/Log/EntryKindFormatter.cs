using DynamoKv.Engine.Projections.Entries;

namespace DynamoKv.Web.UI.Views.Log;

/// <summary>Provides the display name and symbol for each kind of log entry.</summary>
internal static class EntryKindFormatter
{
    public static string GetDisplayName(EntryKind kind) => kind switch
    {
        EntryKind.Request => LogText.KindRequest,
        EntryKind.Message => LogText.KindMessage,
        EntryKind.Storage => LogText.KindStorage,
        EntryKind.Handoff => LogText.KindHandoff,
        EntryKind.AntiEntropy => LogText.KindAntiEntropy,
        EntryKind.Membership => LogText.KindMembership,
        EntryKind.Transfer => LogText.KindTransfer,
        EntryKind.Fault => LogText.KindFault,
        _ => LogText.KindBackground,
    };

    /// <summary>Returns the symbol for an entry kind, using characters available in every system font.</summary>
    public static string GetSymbol(EntryKind kind) => kind switch
    {
        EntryKind.Request => "◆",
        EntryKind.Message => "→",
        EntryKind.Storage => "■",
        EntryKind.Handoff => "✉",
        EntryKind.AntiEntropy => "▲",
        EntryKind.Membership => "○",
        EntryKind.Transfer => "⬢",
        EntryKind.Fault => "✕",
        _ => "·",
    };
}
