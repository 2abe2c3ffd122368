using System.CommandLine;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Exercises;

/// <summary>The 'exercises' command, which creates the starter project of the coding exercises.</summary>
internal sealed class ExercisesCommand : OfflineCommand
{
    private readonly Argument<string> _folderArgument = new("folder")
    {
        Description = "A new or empty folder for the project.",
    };

    public ExercisesCommand()
        : base("exercises", "Create a C# project with six coding exercises.") =>
        Add(_folderArgument);

    public override string HelpNotes => """
        Run 'dotnet test' in the new folder. This requires the .NET 11 SDK, and downloads xunit from NuGet.
        Each exercise starts with a wrong answer, so six tests fail at first. README.md in the folder has the rules.

        Exit codes:
          0   The project was created.
          1   The folder is not empty or cannot be written.
          2   An argument is invalid.
        """;

    protected override string FormatArgumentCountError(ParseResult result) =>
        $"The 'exercises' command requires exactly one folder. {HelpHint}";

    protected override async Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var path = result.GetRequiredValue(_folderArgument);
        if (string.IsNullOrWhiteSpace(path))
        {
            throw new SettingException(FormatArgumentCountError(result));
        }

        var folder = Path.GetFullPath(path);
        if (TryCreate(folder) is { } problem)
        {
            await context.Error.WriteLineAsync(problem, CancellationToken.None);
            return ExitCodes.Failure;
        }

        await context.Output.WriteLineAsync(
            $"Created six exercises in {folder}. Read README.md there, and run 'dotnet test' in that folder. "
            + "Six tests fail until you solve the exercises.",
            CancellationToken.None);
        return ExitCodes.Success;
    }

    /// <summary>Returns the reason why the project was not created, or null if it was.</summary>
    private static string? TryCreate(string folder)
    {
        try
        {
            if (File.Exists(folder))
            {
                return $"{folder} is a file. Specify a new or empty folder.";
            }

            if (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any())
            {
                return $"{folder} is not empty, so nothing was changed. Specify a new or empty folder.";
            }

            StarterProject.Write(folder);
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return $"Cannot create the exercises in {folder}. Specify a new, writable folder. ({error.Message})";
        }
    }
}
