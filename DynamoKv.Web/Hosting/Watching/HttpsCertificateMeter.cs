using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Security;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Options;

namespace DynamoKv.Web.Hosting.Watching;

/// <summary>
/// How long the certificate for https lasts. It is taken from handshakes, so it is the one that clients are shown:
/// at each port the last one.
/// </summary>
internal sealed class HttpsCertificateMeter : IConfigureOptions<KestrelServerOptions>
{
    private readonly ConcurrentDictionary<int, DateTimeOffset> _ends = new();
    private readonly TimeProvider _time;

    public HttpsCertificateMeter(TimeProvider time, IMeterFactory meters)
    {
        _time = time;
        meters.Create(MeterNames.Meter).CreateObservableGauge(
            "dynamokv.https.certificate.remaining", Remaining, MeterNames.Seconds,
                "Time until the HTTPS certificate expires. Absent until the first TLS handshake.");
    }

    public void Configure(KestrelServerOptions options) => options.ConfigureHttpsDefaults(https => https.OnAuthenticate = Note);

    private void Note(ConnectionContext connection, SslServerAuthenticationOptions handshake)
    {
        if (handshake.ServerCertificateContext?.TargetCertificate is { } shown)
        {
            _ends[(connection.LocalEndPoint as IPEndPoint)?.Port ?? 0] = shown.NotAfter;
        }
    }

    private IEnumerable<Measurement<long>> Remaining() =>
        _ends.IsEmpty ? [] : [new Measurement<long>((long)(_ends.Values.Min() - _time.GetUtcNow()).TotalSeconds)];
}
