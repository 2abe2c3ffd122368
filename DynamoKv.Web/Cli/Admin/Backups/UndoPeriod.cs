using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>The period of an undo, which is entirely in the past.</summary>
/// <param name="ServerTime">The start of the command on the server's clock.</param>
internal sealed record UndoPeriod(Instant From, Instant Until, Instant ServerTime)
{
    /// <summary>Returns null if the command has no period.</summary>
    /// <exception cref="SettingException">A time is invalid, or the options contradict each other.</exception>
    public static ChangePeriod? ParseOptions(AdminCommandContext call)
    {
        var period = ChangePeriodOptions.Parse(call.GetOption("changed-from"), call.GetOption("changed-until"));
        return period is null || call.HasOption("overwrite") ? period : throw new SettingException(
            "--changed-from replaces the values that were written in the period, so it requires --overwrite.");
    }

    /// <summary>Ends an open period at the server's time.</summary>
    /// <exception cref="SettingException">The period is not entirely in the past.</exception>
    public static UndoPeriod Create(ChangePeriod period, Instant serverTime) => (period.Until ?? period.From) > serverTime
        ? throw new SettingException(
            $"--changed-{(period.From > serverTime ? "from" : "until")} is in the future. The server's time is "
            + $"{UtcTimeText.Exact(serverTime)}. Check the time zone.")
        : new UndoPeriod(period.From, period.Until ?? serverTime, serverTime);

    /// <summary>Refuses a file that may already contain the changes of the period.</summary>
    /// <param name="takenAt">A time at which the file was still being written, or null if none is known.</param>
    public void EnsureTakenEarlier(string name, Instant? takenAt)
    {
        if (takenAt is { } time && time >= From)
        {
            throw new RestoreRefusedException(
                $"{name} has data from {UtcTimeText.Exact(time)}, after the period began at {UtcTimeText.Exact(From)}, "
                + "so it may contain the mistake. Nothing was imported. Use an earlier backup or export, or correct "
                + "--changed-from.");
        }
    }
}
