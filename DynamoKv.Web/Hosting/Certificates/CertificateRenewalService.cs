namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>Reloads renewed certificates, and logs each problem once.</summary>
internal sealed partial class CertificateRenewalService(
    IReadOnlyList<IRenewableCertificate> certificates, CertificateExpiryMonitor expiry,
    ILogger<CertificateRenewalService> log)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<IRenewableCertificate, string> _problems = [];
    private string[] _warnings = [];
    private volatile string[] _problemSentences = [];

    /// <summary>Describes each certificate that the latest check could not reload.</summary>
    public IReadOnlyList<string> Problems => _problemSentences;

    public void Check()
    {
        lock (_lock)
        {
            foreach (var certificate in certificates)
            {
                Reload(certificate);
            }

            _problemSentences =
                [.. _problems.Select(one => $"The previous {one.Key.Name} stays in use: {one.Value.TrimEnd('.')}.")];
            string[] warnings = [.. expiry.GetWarnings()];
            foreach (var warning in warnings.Except(_warnings))
            {
                LogExpiry(log, warning);
            }

            _warnings = warnings;
        }
    }

    private void Reload(IRenewableCertificate certificate)
    {
        try
        {
            if (certificate.Reload() is { } renewed)
            {
                var end = renewed.NotAfter.ToUniversalTime().ToString("u", CultureInfo.InvariantCulture);
                LogRenewed(log, certificate.Name, end);
            }

            _problems.Remove(certificate);
        }
        catch (Exception error) when (RenewalRules.IsFileProblem(error))
        {
            if (_problems.GetValueOrDefault(certificate) != error.Message)
            {
                _problems[certificate] = error.Message;
                LogRejected(log, certificate.Name, error.Message.TrimEnd('.'));
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message =
        "Loaded the renewed {Certificate}, which expires at {Expiry}. New connections use it.")]
    private static partial void LogRenewed(ILogger log, string certificate, string expiry);

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "Cannot reload the {Certificate}: {Reason}. The previous certificate stays in use. "
        + "Correct the certificate and key files before the next restart.")]
    private static partial void LogRejected(ILogger log, string certificate, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogExpiry(ILogger log, string warning);
}
