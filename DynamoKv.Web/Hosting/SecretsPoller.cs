using DynamoKv.Web.Hosting.Certificates;
using DynamoKv.Web.Hosting.Security;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// Reloads the access tokens and the certificates. It polls the content of the files, because a file watcher misses
/// the symbolic link that Kubernetes swaps, and changes on some mounted volumes.
/// </summary>
internal sealed class SecretsPoller(AccessTokenReloader tokens, CertificateRenewalService certificates, TimeProvider time)
    : BackgroundService
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        do
        {
            tokens.Reload();
            certificates.Check();
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }
}
