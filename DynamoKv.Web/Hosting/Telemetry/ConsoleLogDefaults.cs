using Microsoft.Extensions.Logging.Console;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>
/// Formats each console log entry as one line with a UTC timestamp, so that logs from several nodes can be correlated.
/// Explicitly configured options take precedence.
/// </summary>
internal static class ConsoleLogDefaults
{
    private const string ConsoleSection = "Logging:Console";
    private const string LevelSection = "Logging:LogLevel";
    private const string TimestampFormat = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    // The framework uses these legacy settings instead of the formatter options unless a formatter name is configured.
    private static readonly string[] LegacySettings =
        ["Format", "TimestampFormat", "UseUtcTimestamp", "DisableColors", "IncludeScopes"];

    public static void AddConsoleLogDefaults(this IHostApplicationBuilder builder)
    {
        var console = builder.Configuration.GetSection(ConsoleSection);
        if (LegacySettings.Any(name => console[name] is not null))
        {
            return;
        }

        builder.Services.Configure<ConsoleLoggerOptions>(options => options.FormatterName ??= ConsoleFormatterNames.Simple);
        builder.Services.Configure<JsonConsoleFormatterOptions>(options => SetDefaultTimestamp(options, console, TimestampFormat));
        builder.Services.Configure<SimpleConsoleFormatterOptions>(options =>
        {
            SetDefaultTimestamp(options, console, TimestampFormat + " ");
            options.SingleLine |= console["FormatterOptions:SingleLine"] is null;
        });
    }

    /// <summary>Returns true if the user has chosen a log level, rather than keeping those of appsettings.json.</summary>
    public static bool HasCustomLevels(IConfigurationRoot configuration) =>
        configuration[$"{LevelSection}:Default"] is not (null or nameof(LogLevel.Information))
        || configuration.Providers.Any(
            provider => provider is not FileConfigurationProvider && provider.GetChildKeys([], LevelSection).Any());

    private static void SetDefaultTimestamp(ConsoleFormatterOptions options, IConfiguration console, string format)
    {
        if (options.TimestampFormat is null && console["FormatterOptions:UseUtcTimestamp"] is null)
        {
            (options.TimestampFormat, options.UseUtcTimestamp) = (format, true);
        }
    }
}
