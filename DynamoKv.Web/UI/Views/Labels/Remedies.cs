namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>What the user is able to do about a response. Advice names nothing else.</summary>
[Flags]
public enum Remedies
{
    None = 0,
    Read = 1,
    Write = 2,
    ChooseQuorum = 4,
    ChooseNode = 8,
    RestartNodes = 16,
    HealNetwork = 32,

    /// <summary>The remedies on a page that has no rules.</summary>
    Usual = Read | Write | ChooseQuorum | ChooseNode | RestartNodes,
}
