using System.Runtime.InteropServices;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Tracks what the server has confirmed, and reports it if a signal is about to stop the process.</summary>
internal sealed class ImportProgress : IDisposable
{
    private static readonly PosixSignal[] Signals = [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP];

    private readonly AdminCommandContext _call;
    private readonly PosixSignalRegistration[] _registrations;

    public ImportProgress(AdminCommandContext call)
    {
        _call = call;
        _registrations = Array.ConvertAll(Signals, signal => PosixSignalRegistration.Create(
            signal, _ => call.ErrorOutput.WriteLine($"The import was interrupted. {DescribeEarlyEnd()}")));
    }

    /// <summary>The sum of the responses so far, or null before the first one.</summary>
    public ImportSummary? Confirmed { get; private set; }

    public bool HasSentLines { get; set; }

    /// <summary>True if the import fills an empty cluster from another's backup, so a repeat would be refused.</summary>
    public bool IsRecovery { get; set; }

    public void Add(ImportSummary summary) =>
        Confirmed = Confirmed is null ? summary : ImportSummarySum.Add(Confirmed, summary);

    public string DescribeEarlyEnd()
    {
        if (!HasSentLines || _call.HasOption("dry-run"))
        {
            return "Nothing was imported.";
        }

        var (confirmed, imported) = Confirmed is { } sum ? (sum.Lines - sum.Failed, sum.Imported) : (0, 0);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"The server confirmed {CountedNoun.Format(confirmed, "key")}, of which it imported {imported}. Others "
            + $"may have been written. {DescribeRepeat()}");
    }

    public string DescribeRepeat() => IsRecovery
        ? $"To continue, run:{Environment.NewLine}  {_call.CommandText} {ClusterIdentityCheck.Option}"
        : "It is safe to repeat the command"
            + (_call.HasOption("changed-from") ? " with the same period."
                : _call.HasOption("overwrite") ? ", which also overwrites any writes made meanwhile."
                : ".");

    public void Dispose() => Array.ForEach(_registrations, registration => registration.Dispose());
}
