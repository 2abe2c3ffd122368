using System.Diagnostics.Metrics;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Publishes the time until the first HTTPS certificate in use expires.</summary>
internal static class HttpsCertificateMeter
{
    public static void Publish(IMeterFactory meters, Func<DateTimeOffset?> getExpiry, TimeProvider time) =>
        meters.Create(MetricConventions.MeterName).CreateObservableGauge(
            "dynamokv.https.certificate.remaining", () => Measure(getExpiry() - time.GetUtcNow()),
            MetricConventions.SecondsUnit, "Time until the HTTPS certificate expires. Absent without HTTPS.");

    private static Measurement<long>[] Measure(TimeSpan? remaining) =>
        remaining is { } span ? [new((long)span.TotalSeconds)] : [];
}
