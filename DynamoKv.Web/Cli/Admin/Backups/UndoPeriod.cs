using System.Text.RegularExpressions;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>The period that --changed-from and --changed-until select.</summary>
/// <param name="Until">The end of the period, or null for the start of the command on the server's clock.</param>
internal sealed partial record UndoPeriod(Instant From, Instant? Until)
{
    /// <summary>Returns null if the command has no period.</summary>
    /// <exception cref="SettingException">A time is invalid, or the options contradict each other.</exception>
    public static UndoPeriod? Parse(AdminCommandContext call)
    {
        var until = ParseTime(call, "changed-until");
        if (ParseTime(call, "changed-from") is not { } from)
        {
            return until is null ? null : throw new SettingException("--changed-until requires --changed-from.");
        }

        if (!call.HasOption("overwrite"))
        {
            throw new SettingException(
                "--changed-from replaces the values that were written in the period, so it requires --overwrite.");
        }

        return from > until
            ? throw new SettingException("--changed-from must not be later than --changed-until.")
            : new UndoPeriod(from, until);
    }

    /// <summary>Formats a time exactly, in a form that the options accept.</summary>
    public static string FormatTime(Instant time) => (DateTime.UnixEpoch + time.SinceStart)
        .ToString("yyyy-MM-dd'T'HH:mm:ss.FFFFFF'Z'", CultureInfo.InvariantCulture);

    /// <summary>Returns the end of the period.</summary>
    /// <exception cref="SettingException">The period is not entirely in the past.</exception>
    public Instant GetEnd(Instant serverTime) => (Until ?? From) > serverTime
        ? throw new SettingException(
            $"--changed-{(From > serverTime ? "from" : "until")} is in the future. The server's time is "
            + $"{FormatTime(serverTime)}. Check the time zone.")
        : Until ?? serverTime;

    /// <summary>Refuses a file that may already contain the changes of the period.</summary>
    /// <param name="takenAt">A time at which the file was still being written, or null if none is known.</param>
    public void EnsureTakenEarlier(string name, Instant? takenAt)
    {
        if (takenAt is { } time && time >= From)
        {
            throw new RestoreRefusedException(
                $"{name} has data from {FormatTime(time)}, after the period began at {FormatTime(From)}, so it may "
                + "contain the mistake. Nothing was imported. Use an earlier backup or export, or correct "
                + "--changed-from.");
        }
    }

    private static Instant? ParseTime(AdminCommandContext call, string option)
    {
        if (call.GetOption(option) is not { } text)
        {
            return null;
        }

        return TimeWithZone.IsMatch(text)
            && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out var time)
            && time >= DateTimeOffset.UnixEpoch
                ? Instant.After(time - DateTimeOffset.UnixEpoch)
                : throw new SettingException(
                    $"Invalid value '{text}' for --{option}. Specify a date, a time and a zone, such as "
                    + "2027-01-04T09:10Z or 2027-01-04T10:10:30+01:00.");
    }

    // The parser alone would assume this machine's zone, and would guess the order of day and month.
    [GeneratedRegex(@"^\d{4}-\d\d-\d\d[T ]\d\d:\d\d[:.,\d]* ?(Z|[+-]\d\d(:?\d\d)?)$", RegexOptions.IgnoreCase)]
    private static partial Regex TimeWithZone { get; }
}
