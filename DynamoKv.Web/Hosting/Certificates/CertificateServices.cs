using System.Diagnostics.Metrics;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.Live.Members;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>Registers the services that reload certificates and report their expiry.</summary>
internal static class CertificateServices
{
    /// <param name="node">The node's settings, or null for the simulator.</param>
    public static void AddCertificateRenewal(this IServiceCollection services, NodeSettings? node)
    {
        services.AddSingleton(CreateHttpsCertificates);
        services.AddOptions<KestrelServerOptions>()
            .Configure<HttpsCertificates>((server, https) => https.Configure(server));
        services.AddSingleton(provider => new CertificateExpiryMonitor(
            node?.Id.Value ?? "this server", provider.GetRequiredService<HttpsCertificates>(),
            node?.Security.Certificates, provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton<IResourceMonitor>(provider => provider.GetRequiredService<CertificateExpiryMonitor>());
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<CertificateRenewalService>(
            provider, FindRenewable(provider, node)));
    }

    private static HttpsCertificates CreateHttpsCertificates(IServiceProvider provider)
    {
        var time = provider.GetRequiredService<TimeProvider>();
        var https = new HttpsCertificates(provider.GetRequiredService<IConfiguration>(), time);
        HttpsCertificateMeter.Publish(provider.GetRequiredService<IMeterFactory>(), () => https.InUse, time);
        return https;
    }

    private static List<IRenewableCertificate> FindRenewable(IServiceProvider provider, NodeSettings? node)
    {
        List<IRenewableCertificate> all = [.. provider.GetRequiredService<HttpsCertificates>().Files];
        if (node?.Security.Certificates is { } certificates)
        {
            var configuration = (IConfigurationRoot)provider.GetRequiredService<IConfiguration>();
            all.Add(new NodeCertificateFiles(certificates, configuration, provider.GetRequiredService<TimeProvider>()));
        }

        return all;
    }
}
