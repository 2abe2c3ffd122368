namespace DynamoKv.Web.UI.Player.Health;

/// <summary>Names nodes in a sentence, such as "A, B and D". A long list ends with a count.</summary>
internal static class NodeNameList
{
    private const int MaxNames = 4;

    public static string Format(IEnumerable<NodeId> nodes) => nodes.Order().ToArray() switch
    {
        { Length: < 2 } few => string.Concat(few),
        { Length: <= MaxNames } all =>
            TextTemplate.Format(HealthText.And, TextTemplate.FormatList(all[..^1]), all[^1]),
        var many => TextTemplate.Format(
            HealthText.AndOthers, TextTemplate.FormatList(many[..(MaxNames - 1)]), many.Length - MaxNames + 1),
    };
}
