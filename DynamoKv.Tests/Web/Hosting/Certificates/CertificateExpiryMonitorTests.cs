using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Certificates;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Hosting.Certificates;

/// <summary>Tests when a node warns about its node certificate and its authority.</summary>
public sealed class CertificateExpiryMonitorTests
{
    [Theory]
    [InlineData(30, 365, 15.9, null)]
    [InlineData(30, 365, 16.1, "^The node certificate of node-1 expires at .* without a restart")]
    [InlineData(30, 365, 30.1, "^The node certificate of node-1 expired at ")]
    [InlineData(365, 30, 15.9, null)]
    [InlineData(365, 30, 16.1, "^The node certificate authority of node-1 expires at .* restart the nodes")]
    [InlineData(null, 30, 16.1, "^The self-signed node certificate of node-1 expires at .* restart the nodes")]
    public void Warns_from_14_days_before_the_expiry(int? days, int authorityDays, double elapsedDays, string? expected)
    {
        var authority = IssuedCertificate.CreateAuthority("authority", authorityDays);
        var own = days is null ? authority : authority.Issue("node-1", days.Value);
        using var certificates = NodeCertificates.Read(own.Pem, own.KeyPem, authority.Pem);
        var time = new AdjustableTimeProvider();
        time.SetWallClockOffset(DateTimeOffset.UtcNow.AddDays(elapsedDays) - time.GetUtcNow());
        var https = new HttpsCertificates(new ConfigurationBuilder().Build(), time);

        var warnings = new CertificateExpiryMonitor("node-1", https, certificates, time).GetWarnings();

        Assert.Matches(expected ?? "^$", warnings.SingleOrDefault(""));
    }
}
