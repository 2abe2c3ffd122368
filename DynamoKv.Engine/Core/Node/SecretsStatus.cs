// What a real node reports to the other members about its secrets.
namespace DynamoKv.Engine.Node;

/// <summary>The access tokens that a real node accepts, and its problems with reloading secrets.</summary>
/// <param name="ReloadProblems">Complete sentences, which contain no secret.</param>
internal sealed record SecretsStatus(
    bool RequiresToken, IReadOnlyList<AcceptedToken> Tokens, IReadOnlyList<string> ReloadProblems);

/// <summary>An access token that a node accepts.</summary>
/// <param name="Fingerprint">Identifies the token for comparison between members. It must never be shown.</param>
internal sealed record AcceptedToken(string Name, string Scopes, string Fingerprint);
