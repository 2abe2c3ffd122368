using System.Security.Cryptography;
using DynamoKv.Web.Hosting.Certificates;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Hosting;

/// <summary>Reports the tokens in use and the problems of the latest reload. No hash leaves the node.</summary>
internal sealed class SecretsMonitor(
    AccessTokens tokens, AccessTokenReloader reloader, CertificateRenewalService certificates) : ISecretsMonitor
{
    private const int MaxProblems = 3;
    private const int FingerprintBytes = 8;

    public SecretsStatus GetStatus() => new(
        !tokens.IsAuthenticationDisabled, [.. tokens.Current.Select(Describe)],
        [.. reloader.Problems.Concat(certificates.Problems).Take(MaxProblems)]);

    // Members of different releases compare fingerprints, so the formula must not change.
    private static AcceptedToken Describe(AccessToken token) => new(
        token.Name, token.Scopes.ToScopeString(),
        Convert.ToHexString(HMACSHA256.HashData(token.Hash, "DynamoKv token fingerprint"u8), 0, FingerprintBytes));
}
