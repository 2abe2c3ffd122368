using DynamoKv.Engine.Grading;

namespace DynamoKv.Web.Cli.Grade;

/// <summary>An entry of the submissions folder that gets a row in the grade sheet.</summary>
/// <param name="Name">The path within the submissions folder, with forward slashes.</param>
/// <param name="Problem">Why the entry cannot be graded, if that is known without opening it.</param>
internal sealed record SubmissionFile(string Name, string FullPath, string? Problem = null)
{
    public const int MaxBytes = 1 << 20;

    /// <summary>The content of an archive's entry, or null for a file on disk.</summary>
    public byte[]? Content { get; init; }

    /// <exception cref="GradingException">The entry is not a readable text file within the size limit.</exception>
    public byte[] Read()
    {
        if (Problem is not null)
        {
            throw new GradingException(Problem);
        }

        try
        {
            // Opening a named pipe or reading a device can block forever. Both report a length of zero.
            var content = (Content?.Length ?? new FileInfo(FullPath).Length) switch
            {
                0 => throw new GradingException("The file is empty, or is not a regular file."),
                > MaxBytes and var length => throw new GradingException(string.Create(
                    CultureInfo.InvariantCulture, $"The file has {length:N0} bytes. The limit is {MaxBytes:N0}.")),
                _ => Content ?? File.ReadAllBytes(FullPath),
            };
            return content is [(byte)'P', (byte)'K', 3, 4, ..]
                ? throw new GradingException(
                    "The file is a ZIP archive or an office document. Extract the submission, and grade again.")
                : content;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new GradingException($"The file cannot be read: {error.Message}");
        }
    }
}
