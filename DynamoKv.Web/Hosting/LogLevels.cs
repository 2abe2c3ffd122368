namespace DynamoKv.Web.Hosting;

/// <summary>
/// Checks the settings of the framework's log, which else ends the process with a stack trace at its first line.
/// </summary>
internal static class LogLevels
{
    private const string Section = "Logging";

    /// <exception cref="SettingException">When a level is none; names it.</exception>
    public static void Check(IConfiguration configuration)
    {
        foreach (var (path, value) in configuration.GetSection(Section).AsEnumerable())
        {
            if (path.Contains(":LogLevel:", StringComparison.OrdinalIgnoreCase) && !string.IsNullOrEmpty(value) && !Enum.TryParse<LogLevel>(value, ignoreCase: true, out _))
            {
                throw new SettingException(
                    $"Invalid value '{value}' for the setting {path}. "
                    + $"Expected one of: {string.Join(", ", Enum.GetNames<LogLevel>())}.");
            }
        }
    }
}
