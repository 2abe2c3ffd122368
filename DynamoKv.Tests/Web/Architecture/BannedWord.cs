using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Architecture;

/// <summary>A pattern that must not appear in certain source files.</summary>
/// <param name="Pattern">A regular expression that is matched against each line.</param>
/// <param name="Folder">The folder to check, relative to the repository root, or empty for all folders.</param>
/// <param name="Extension">The file extension to check, such as ".js", or empty for all files.</param>
/// <param name="Advice">The recommended alternative, shown in the failure message.</param>
internal sealed record BannedWord(string Pattern, string Folder, string Extension, string Advice)
{
    public static IReadOnlyList<BannedWord> All { get; } =
    [
        new(@"\b(TODO|FIXME|XXX|HACK)\b", "", "", "do it now, or open an issue"),
        new(@"\bNotImplemented[E]xception\b", "", "", "implement the member or remove it"),
        new(@"\bThread\.Sleep\b", "", "", "wait for the condition instead"),
        new(@"\bTask\.Delay\b", "DynamoKv.Tests", "", "advance simulated time, or wait for the condition"),
        new(@"\bWaitForTimeoutAsync\b", "DynamoKv.Tests", "", "wait for the expected page content"),
        new(@"\[(Fact|Theory)\(.*\bSkip\s*=", "DynamoKv.Tests", "", "fix the test or delete it"),
        new(@"\bRandom\.Shared\b|\bnew Random\(", "", ".cs", "use DynamoKv.Engine.Primitives.DeterministicRandom")
        {
            // The client cannot use the engine. Its public constructors supply the randomness for everything else.
            ExemptPath = "DynamoKv.Client/DynamoKvClient.cs",
        },
        new(@"\bMath\.random\(", "", ".js", "derive page content from the event log"),
        new(@"\bConsole\.Write", "DynamoKv.Engine", "", "trace through the outbox; a host decides what to print"),
        new(@"\bConsole\.Write", "DynamoKv.Web", "", "log through ILogger"),
        new(@"\basync void\b", "", ".cs", "return a Task and await it"),
        new(@"\bFile\.(Move|Replace|WriteAll\w+)\(", "DynamoKv.Web", "", "use DynamoKv.Engine.Storage.Files.AtomicFile, which is crash-safe"),
        new(@"\.GetAwaiter\(\)\.GetResult\(\)", "DynamoKv.Web", "", "await it")
        {
            // The search that 'test' shares with Simulate is synchronous, so the command gives it a thread of its own.
            ExemptPath = "DynamoKv.Web/Cli/Programs/TestClusterHost.cs",
        },
        new(@"\beval\(|\bnew Function\(", "", ".js", "the content security policy forbids it"),
        new(@"(src|href|url\(|@import)\s*=?\s*[""'(]?https?://", "DynamoKv.Web", "", "the app works offline: ship the file"),
    ];

    /// <summary>The one file in which the pattern is allowed, if any.</summary>
    public string? ExemptPath { get; init; }

    /// <summary>Returns "path:line: 'match': advice" for each line that matches the pattern.</summary>
    public IEnumerable<string> FindViolations(SourceFile file)
    {
        if (file.Path == ExemptPath
            || (Folder.Length > 0 && !file.IsIn(Folder))
            || (Extension.Length > 0 && file.Extension != Extension))
        {
            yield break;
        }

        for (var line = 0; line < file.Lines.Count; line++)
        {
            if (Regex.Match(file.Lines[line], Pattern) is { Success: true } match)
            {
                yield return $"{file.FormatLocation(line)}: '{match.Value}': {Advice}";
            }
        }
    }
}
