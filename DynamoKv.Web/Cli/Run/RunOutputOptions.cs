// Options that control which files a results folder keeps for each run.
using System.CommandLine;
using System.IO.Compression;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Run;

/// <summary>The format in which a run's event log is saved.</summary>
internal enum RunLogFormat
{
    Plain,

    Gzip,

    /// <summary>Logs are not saved. The same seed reproduces the log of a simulated run.</summary>
    None,
}

/// <summary>Specifies which histories and logs a results folder keeps.</summary>
internal sealed record RunOutputOptions(bool KeepsAllHistories = false, RunLogFormat LogFormat = RunLogFormat.Plain)
{
    /// <summary>True to write no run folders and compute no log hashes.</summary>
    public bool IsMetricsOnly { get; init; }

    public static Option<bool> CreateMetricsOnlyOption() => CliOptions.CreateFlag("--metrics-only",
        "Write the same tables and plots, but no run folders and no log hashes, which saves time and disk space.");

    /// <summary>Combines the output options of a command.</summary>
    /// <param name="logFormat">The value of --logs, or null if it was not specified.</param>
    /// <exception cref="SettingException">An option asks for files that --metrics-only omits.</exception>
    public static RunOutputOptions Create(bool keepsAllHistories, string? logFormat, bool isMetricsOnly) =>
        isMetricsOnly && (keepsAllHistories || logFormat is not (null or "none"))
            ? throw new SettingException(
                $"Option {(keepsAllHistories ? "--keep" : "--logs")} cannot be combined with --metrics-only, "
                + "which writes no run folders. Remove one of them.")
            : new(keepsAllHistories, ParseLogFormat(logFormat ?? "plain").GetValueOrDefault()) { IsMetricsOnly = isMetricsOnly };

    public static Option<string> CreateLogFormatOption() => CliOptions.CreateChoice("--logs", ["plain", "gzip", "none"],
        "Event log format. A gzip log is about a tenth of the size. Default: plain.", expected: "plain, gzip or none");

    /// <summary>Parses the value of --logs. Returns null if the value is not recognized.</summary>
    public static RunLogFormat? ParseLogFormat(string value) =>
        value switch { "plain" => RunLogFormat.Plain, "gzip" => RunLogFormat.Gzip, "none" => RunLogFormat.None, _ => null };

    /// <summary>Writes a log file in the selected format. Does nothing if logs are disabled.</summary>
    public void WriteLog(string folder, string name, Action<TextWriter> write)
    {
        var isPlain = LogFormat == RunLogFormat.Plain;
        if (LogFormat == RunLogFormat.None)
        {
            return;
        }

        using var file = File.Create(Path.Combine(folder, isPlain ? name : $"{name}.gz"));
        using Stream output = isPlain ? file : new GZipStream(file, CompressionLevel.Optimal);
        using var text = new StreamWriter(output, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false), 1 << 16) { NewLine = "\n" };
        write(text);
    }
}
