using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Engine.Networking;

/// <summary>The period in which a certificate is valid, and the time at which its renewal is due.</summary>
internal sealed record CertificateValidity(DateTimeOffset StartsAt, DateTimeOffset ExpiresAt)
{
    private static readonly TimeSpan LongestWarning = TimeSpan.FromDays(14);

    /// <summary>
    /// The start of the expiry warning: 14 days or a quarter of the lifetime before the expiry, whichever is less.
    /// A fixed period would never clear for a short-lived certificate.
    /// </summary>
    public DateTimeOffset WarnsAt =>
        ExpiresAt - TimeSpan.FromTicks(Math.Min(LongestWarning.Ticks, (ExpiresAt - StartsAt).Ticks / 4));

    public static CertificateValidity Of(X509Certificate2 certificate) =>
        new(certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());
}
