using System.Diagnostics.Metrics;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Publishes the time until the first HTTPS certificate in use expires, and until its warning.</summary>
internal static class HttpsCertificateMeter
{
    public static void Publish(IMeterFactory meters, Func<IEnumerable<CertificateValidity>> getInUse, TimeProvider time)
    {
        var meter = meters.Create(MetricConventions.MeterName);
        meter.CreateObservableGauge(
            "dynamokv.https.certificate.remaining", () => MeasureTimeUntilFirst(one => one.ExpiresAt),
            MetricConventions.SecondsUnit, "Time until the HTTPS certificate expires. Absent without HTTPS.");
        meter.CreateObservableGauge(
            "dynamokv.https.certificate.until.warning", () => MeasureTimeUntilFirst(one => one.WarnsAt),
            MetricConventions.SecondsUnit,
            "Time until the expiry warning for the HTTPS certificate, negative once it is due. Absent without HTTPS.");

        Measurement<long>[] MeasureTimeUntilFirst(Func<CertificateValidity, DateTimeOffset?> getTime) =>
            getInUse().Min(getTime) - time.GetUtcNow() is { } span ? [new((long)span.TotalSeconds)] : [];
    }
}
