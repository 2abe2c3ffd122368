namespace DynamoKv.Web.UI.Player.Commands;

/// <summary>Describes the result of an anti-entropy comparison in one sentence.</summary>
public static class RepairResultFormatter
{
    public static string Format(Comparison comparison)
    {
        var counts = comparison.Counts;
        var template = counts.Differing == 0 ? MembershipText.ResultInSync : comparison.IsDryRun ? MembershipText.ResultPreview : MembershipText.ResultRepaired;
        return TextTemplate.Format(
            template, comparison.Target, counts.Differing, counts.Hashes, counts.Bytes, comparison.FullCopyBytes, counts.Pulled, counts.Pushed, comparison.Ranges);
    }
}
