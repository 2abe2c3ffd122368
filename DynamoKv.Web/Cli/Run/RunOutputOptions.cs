// Options that control which files a results folder keeps for each run.
using System.CommandLine;
using System.IO.Compression;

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
