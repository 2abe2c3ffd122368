namespace DynamoKv.Web.UI.Shared.Texts;

/// <summary>Formats the name of a client, so that a generated client such as c2 does not look like node C.</summary>
internal static class ClientDisplayName
{
    public static string Format(string name) => name switch
    {
        ['c', _, ..] when name.Skip(1).All(char.IsAsciiDigit) =>
            TextTemplate.Format(ControlText.ClientNumbered, name[1..]),
        [_] => TextTemplate.Format(ControlText.ClientNumbered, name),
        [var first, ..] => char.ToUpperInvariant(first) + name[1..],
        _ => name,
    };
}
