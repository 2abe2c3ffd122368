using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Certificates;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Hosting.Certificates;

/// <summary>Tests when a node warns about its node certificate and its authority.</summary>
public sealed class CertificateExpiryMonitorTests
{
    // Each certificate was issued two days ago.
    [Theory]
    [InlineData(90, 365, 75.9, null)]
    [InlineData(90, 365, 76.1, "^The node certificate of node-1 expires at .* without a restart")]
    [InlineData(90, 365, 90.1, "^The node certificate of node-1 expired at ")]
    [InlineData(365, 90, 75.9, null)]
    [InlineData(365, 90, 76.1, "^The node certificate authority of node-1 expires at .* restart the nodes")]
    [InlineData(null, 90, 76.1, "^The self-signed node certificate of node-1 expires at .* restart the nodes")]
    [InlineData(6, 365, 3.9, null)]
    [InlineData(6, 365, 4.1, "^The node certificate of node-1 expires at ")]
    [InlineData(365, 6, 3.9, null)]
    [InlineData(365, 6, 4.1, "^The node certificate authority of node-1 expires at ")]
    public void Warns_14_days_or_a_quarter_of_the_lifetime_before_the_expiry(
        int? days, int authorityDays, double elapsedDays, string? expected)
    {
        var authority = IssuedCertificate.CreateAuthority("authority", authorityDays);
        var own = days is null ? authority : authority.Issue("node-1", days.Value);
        using var certificates = NodeCertificates.Read(own.Pem, own.KeyPem, authority.Pem);

        Assert.Matches(expected ?? "^$", GetWarnings(certificates, elapsedDays).SingleOrDefault(""));
    }

    [Theory]
    [InlineData(false, "^The intermediate node certificate of node-1 expires at .* without a restart")]
    [InlineData(true, "^The node certificate authority of node-1 expires at .* restart the nodes")]
    public void The_advice_for_an_intermediate_depends_on_whether_it_is_listed(bool isListed, string expected)
    {
        var root = IssuedCertificate.CreateAuthority("root");
        var intermediate = root.IssueAuthority("intermediate", days: 6);
        var own = intermediate.Issue("node-1");
        using var certificates = NodeCertificates.Read(
            own.Pem + intermediate.Pem, own.KeyPem, root.Pem + (isListed ? intermediate.Pem : ""));

        Assert.Matches(expected, Assert.Single(GetWarnings(certificates, elapsedDays: 4.1)));
    }

    private static IEnumerable<string> GetWarnings(NodeCertificates certificates, double elapsedDays)
    {
        var time = new AdjustableTimeProvider();
        time.SetWallClockOffset(DateTimeOffset.UtcNow.AddDays(elapsedDays) - time.GetUtcNow());
        var https = new HttpsCertificates(new ConfigurationBuilder().Build(), time);
        return new CertificateExpiryMonitor("node-1", https, certificates, time).GetWarnings();
    }
}
