// The link that takes a student's progress to another device.
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Web.UI.Course.Devices;

/// <summary>Puts a student's progress into the fragment of a link, after the version of the format.</summary>
internal static class ProgressLink
{
    public const int Format = 1;

    /// <summary>Has three segments, because a path with two would hide a lesson with that ID.</summary>
    public const string PagePath = "lessons/progress/move";

    public const int MaxExpandedLength = 100_000;

    /// <summary>The code of a longer link is too dense to scan. See docs/reference/limits.md.</summary>
    public const int MaxQrCodeBytes = 711;

    // Not "#?", which fragment-query.js would turn into a query, and a reload would then send to the web host.
    private const string Marker = "#progress=";

    /// <summary>Far more than a student makes, and too few to overflow the totals of a class.</summary>
    private const int MaxTries = 100_000;

    /// <summary>Returns the link, or null if it would be too long.</summary>
    public static string? Create(string baseUri, PortableProgress progress)
    {
        var text = JsonSerializer.Serialize(progress, ProgressLinkJsonContext.Default.PortableProgress);
        return LinkFragment.Pack(text, MaxExpandedLength) is { } content
            ? FormattableString.Invariant($"{baseUri}{PagePath}{Marker}{Format}.{content}")
            : null;
    }

    public static bool FitsQrCode(string link) => Encoding.UTF8.GetByteCount(link) <= MaxQrCodeBytes;

    public static bool IsLink(string address) => address.Contains(Marker, StringComparison.Ordinal);

    /// <summary>Returns the progress in a link, or null and an error.</summary>
    public static (PortableProgress? Progress, LinkFragmentError Error) Read(string address)
    {
        if (address.Split(Marker) is not [_, var fragment] || fragment.Split('.', 2) is not [var version, var content]
            || !int.TryParse(version, NumberStyles.None, CultureInfo.InvariantCulture, out var format) || format == 0)
        {
            return (null, LinkFragmentError.Damaged);
        }

        if (format > Format)
        {
            return (null, LinkFragmentError.NewerFormat);
        }

        var (text, error) = LinkFragment.Unpack(content, MaxExpandedLength);
        return text is null ? (null, error)
            : Parse(text) is { } progress ? (progress, LinkFragmentError.None)
            : (null, LinkFragmentError.Damaged);
    }

    private static PortableProgress? Parse(string text)
    {
        try
        {
            var progress = JsonSerializer.Deserialize(text, ProgressLinkJsonContext.Default.PortableProgress);
            return IsValid(progress) ? progress : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    // The checksum detects only accidents, so a link may contain any JSON.
    private static bool IsValid(PortableProgress? progress) =>
        progress is { Lessons: not null, Challenges: not null, Student: null or { Code: not null, Secret: not null } }
        && progress.Lessons.Values.All(IsValid) && progress.Challenges.Values.All(IsValid);

    private static bool IsValid(SavedLessonState? lesson) =>
        lesson is { StepIds: { } steps, Progress: { Marks: not null, Step: >= 0 } progress }
        && lesson.Moves is null or { Length: <= TaskAttempts.MaxLength }
        && progress.Step <= progress.Reached && progress.Reached < steps.Count && progress.Marks.Values.All(IsValid);

    private static bool IsValid(StepMark? mark) =>
        mark is { Tries: >= 0 and <= MaxTries, Choice: null or >= 0, FirstChoice: null or >= 0, Told: null };

    private static bool IsValid(SavedChallengeState? challenge) =>
        challenge is { Best: null or >= 0, Answer.Length: <= ChallengeAnswer.MaxLength };
}

/// <summary>Source-generated, because trimming breaks reflection in the WebAssembly build.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, IgnoreReadOnlyProperties = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault)]
[JsonSerializable(typeof(PortableProgress))]
internal sealed partial class ProgressLinkJsonContext : JsonSerializerContext;
