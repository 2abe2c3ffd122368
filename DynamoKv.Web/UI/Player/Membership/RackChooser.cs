namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>Chooses the rack of a simulated node that joins.</summary>
internal static class RackChooser
{
    /// <summary>Returns the rack with the fewest members, or null if a joining node needs no rack.</summary>
    public static string? FindSmallest(IReadOnlyCollection<MemberRecord> members) =>
        MembershipRules.RequiresRack(members)
            ? members.Where(member => member.IsInCurrentRing).GroupBy(member => member.Rack)
                .MinBy(rack => rack.Count())?.Key
            : null;
}
