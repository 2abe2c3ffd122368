using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli;

/// <summary>Parses --changed-from and --changed-until.</summary>
internal static class ChangePeriodOptions
{
    public const string From = "--changed-from", Until = "--changed-until";

    /// <summary>Returns null if neither option is specified.</summary>
    /// <exception cref="SettingException">A time is invalid, or the options contradict each other.</exception>
    public static ChangePeriod? Parse(string? fromText, string? untilText)
    {
        Instant? until = untilText is null ? null : ZonedTime.Parse(untilText, Until);
        if (fromText is null)
        {
            return until is null ? null : throw new SettingException($"{Until} requires {From}.");
        }

        var from = ZonedTime.Parse(fromText, From);
        return from > until
            ? throw new SettingException($"{From} must not be later than {Until}.")
            : new ChangePeriod(from, until);
    }
}
