using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting.Running;

namespace DynamoKv.Web.Hosting.Checks;

/// <summary>The command "check": judges a history that somebody recorded, of any system.</summary>
internal static class CheckVerb
{
    /// <summary>Judges; gives the exit code.</summary>
    /// <exception cref="SettingException">When the words are wrong.</exception>
    public static async Task<int> RunAsync(IReadOnlyList<string> words, TextWriter output, TextWriter errors)
    {
        if (words.Any(word => word is "--help" or "-h" or "-?"))
        {
            await output.WriteLineAsync(CheckArguments.Help);
            return 0;
        }

        var order = CheckArguments.Read(words);
        RecordedHistory recorded;
        try
        {
            recorded = RecordedHistory.Read(Bytes(order.File), order.Reading with { AtRest = RestBeside(order.File) });
        }
        catch (RecordedHistoryException unreadable)
        {
            await errors.WriteLineAsync($"{order.File}: {unreadable.Message}");
            return RunVerb.Unknown;
        }
        catch (TextEncodingException unreadable)
        {
            await errors.WriteLineAsync(string.Create(
                CultureInfo.InvariantCulture,
                $"{order.File}: line {unreadable.Line}, column {unreadable.Column}: "
                + $"The text is {unreadable.Cause}. Save the file as UTF-8."));
            return RunVerb.Unknown;
        }

        var report = CheckReport.Of(order.File, recorded, order.Judge);
        await output.WriteAsync(order.IsJson ? report.ToJson() : report.ToText());
        if ((order.Out ?? (order.Opens ? Directory.CreateTempSubdirectory("dynamokv-check-").FullName : null)) is { } folder)
        {
            WritableFolder.Prepare(folder, "--out");
            AtomicFile.Write(Path.Combine(folder, "check.json"), report.ToJson());
            var page = Path.Combine(folder, "check.html");
            AtomicFile.Write(page, CheckPage.Of(report, recorded));
            if (order.Opens && !PageOpener.TryOpen(page))
            {
                await errors.WriteLineAsync($"Could not start a browser. Open {page} manually.");
            }
        }

        return CodeOf(report.Judged, isNamed: !order.Judge.Only.IsEmpty);
    }

    /// <summary>The exit code of verdicts: whoever names a promise wants to know of each.</summary>
    private static int CodeOf(IReadOnlyCollection<RecordedVerdict> judged, bool isNamed) =>
        judged.Any(one => one.Verdict.Outcome == VerdictOutcome.Fail) ? RunVerb.NotAsExpected
        : judged.Any(one => one.Verdict.Outcome == VerdictOutcome.Unknown && (one.IsAnswerable || isNamed)) || judged.All(one => !one.IsAnswerable) ? RunVerb.Unknown
        : 0;

    /// <summary>What disks held at the end of a run stands beside its history.</summary>
    private static string? RestBeside(string path) =>
        Path.GetFileName(path) == ResultsFolder.History && Path.Combine(Path.GetDirectoryName(path)!, ResultsFolder.Rest) is var rest && File.Exists(rest)
            ? TextDecoding.Decode(File.ReadAllBytes(rest))
            : null;

    private static byte[] Bytes(string path)
    {
        var file = new FileInfo(path);
        if (!file.Exists)
        {
            throw new SettingException(Directory.Exists(path)
                ? $"'{path}' is a folder. Specify the history file, such as {Path.Combine(path, "history.csv")}."
                : $"The file '{path}' does not exist. {PastedCharacter.In(path)?.Advice}".TrimEnd());
        }

        return file.Length <= RecordedHistory.MostBytes ? File.ReadAllBytes(path)
            : throw new SettingException(
                $"The file '{path}' is {file.Length >> 20:N0} MiB, but the "
                + $"limit is {RecordedHistory.MostBytes >> 20:N0} MiB. "
                + "Split the history by key, keeping all operations on a key in the same file, and check each file.");
    }
}
