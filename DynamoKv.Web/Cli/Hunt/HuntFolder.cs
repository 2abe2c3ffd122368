using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Hunt;

/// <summary>The folder that receives the failure that a hunt finds.</summary>
internal sealed class HuntFolder : IDisposable
{
    private readonly string _path;
    private readonly bool _isNew;

    private HuntFolder(string path)
    {
        _path = path;
        _isNew = !Directory.Exists(path);
    }

    public string MinimalPath => Path.Combine(_path, "minimal.yaml");

    public string OriginalPath => Path.Combine(_path, "original.yaml");

    public string ReplayPath => Path.Combine(_path, "replay.html");

    /// <summary>The subfolder to which an earlier hunt's files were moved, or null if there were none.</summary>
    public string? PreviousResults { get; private set; }

    private string[] ResultPaths => [MinimalPath, OriginalPath, ReplayPath];

    /// <summary>
    /// Checks that the folder is writable, and moves an earlier hunt's files aside, so that they cannot be mistaken
    /// for this hunt's result even if the process is killed.
    /// </summary>
    /// <exception cref="SettingException">The folder is not writable, or a result would replace the input.</exception>
    public static HuntFolder Open(string path, string inputPath)
    {
        var folder = new HuntFolder(path);
        try
        {
            folder.Prepare(inputPath);
            return folder;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new SettingException(TerminalText.Escape(folder.DescribeWriteError(error)));
        }
    }

    /// <summary>Writes the scenarios and the replay page. Returns an error message, or null on success.</summary>
    public string? Save(HuntFailure original, HuntFailure minimal)
    {
        try
        {
            Directory.CreateDirectory(_path);
            AtomicFile.Write(MinimalPath, ScenarioWriter.Write(minimal.Scenario));
            AtomicFile.Write(OriginalPath, ScenarioWriter.Write(original.Scenario));
            AtomicFile.Write(ReplayPath, RenderReplay(minimal));
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return DescribeWriteError(error);
        }
    }

    /// <summary>Removes the folder if this hunt created it and saved nothing.</summary>
    public void Dispose()
    {
        if (_isNew && Directory.Exists(_path) && !Directory.EnumerateFileSystemEntries(_path).Any())
        {
            Directory.Delete(_path);
        }
    }

    private static string RenderReplay(HuntFailure failure)
    {
        var file = failure.Scenario;
        using var runner = new ScenarioRunner(file, file.Seed, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);
        var outcome = runner.Evaluate();
        var record = RunRecord.FromOutcome(file.Name, "", outcome);
        var summary = $"{file.Summary} {ScenarioAssumptions.DescribeProtocol(file)}".TrimStart();
        return ReplayHtmlRenderer.Render(
            record, summary, runner.Run.Nodes, runner.Run.Log, outcome, story: FailureStory.Tell(failure));
    }

    private void Prepare(string inputPath)
    {
        string[] earlier = [.. ResultPaths.Where(File.Exists)];
        if (earlier.Any(result => RealPath.AreSame(result, inputPath)))
        {
            throw new IOException($"The result would replace the input file '{inputPath}'.");
        }

        if (ResultPaths.FirstOrDefault(Directory.Exists) is { } taken)
        {
            throw new IOException($"'{taken}' is a folder.");
        }

        Directory.CreateDirectory(_path);
        File.Create(Path.Combine(_path, Path.GetRandomFileName()), 1, FileOptions.DeleteOnClose).Dispose();
        if (earlier.Length == 0)
        {
            return;
        }

        PreviousResults = PreviousResultsFolder.Create(_path);
        foreach (var result in earlier)
        {
            AtomicFile.Rename(result, Path.Combine(PreviousResults, Path.GetFileName(result)));
        }
    }

    private string DescribeWriteError(Exception error) =>
        $"Cannot write to the folder '{_path}': {error.Message.TrimEnd('.')}. Choose another folder with --out.";
}
