// The options of the benchmark that takes a class through a lecture.
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Classrooms.Hall;

/// <summary>The phases of a lecture, in the order in which they run.</summary>
internal enum HallPhase
{
    Arrival,
    Slides,
    Vote,
    Lab,
    Reconnect,
    Lessons,
}

/// <summary>The command-line arguments of "classroom --students".</summary>
internal sealed record HallOptions
{
    public const string Usage = """
        Usage: classroom --students N [<option>...]
               classroom --followers N
          --students N        Measures a lecture with N students (1 to 1000)
          --phases A,B        arrival, slides, vote, lab, reconnect, lessons (default: all)
          --server FILE       The DynamoKv.Web.dll of another build (default: this build)
          --quick             Shortens every pause to a tenth, to check that the lecture works
          --DynamoKv:KEY=V    A setting for the server, such as --DynamoKv:Limits:MaxClassMembers=500
          --followers N       Measures only the lag of N students (1 to 150) who follow a run
        """;

    private const int MaxStudents = 1_000;

    public int Students { get; private init; }

    public IReadOnlyList<HallPhase> Phases { get; private init; } = Enum.GetValues<HallPhase>();

    public string ServerPath { get; private init; } = RealNode.DefaultAssemblyPath;

    public ImmutableList<string> Settings { get; private init; } = [];

    private bool IsQuick { get; init; }

    /// <exception cref="FormatException">An argument is invalid. The message is meant for the user.</exception>
    public static HallOptions Parse(IEnumerable<string> arguments)
    {
        var (options, rest) = (new HallOptions(), new Queue<string>(arguments));
        while (rest.TryDequeue(out var option))
        {
            string TakeValue() =>
                rest.TryDequeue(out var value) ? value : throw new FormatException($"{option} requires a value.");
            options = option switch
            {
                "--students" => options with { Students = ParseStudents(TakeValue()) },
                "--phases" => options with { Phases = [.. TakeValue().Split(',').Select(ParsePhase)] },
                "--server" => options with { ServerPath = FindServer(TakeValue()) },
                "--quick" => options with { IsQuick = true },
                _ when IsSetting(option) => options with { Settings = options.Settings.Add(option) },
                _ => throw new FormatException($"Unknown option '{option}'."),
            };
        }

        return options.Students > 0 ? options : throw new FormatException("Specify --students or --followers.");
    }

    /// <summary>Returns the length of a pause that takes the given number of seconds in a real lecture.</summary>
    public TimeSpan Scale(double seconds) => TimeSpan.FromSeconds(IsQuick ? seconds / 10 : seconds);

    private static bool IsSetting(string option) =>
        option.StartsWith("--DynamoKv:", StringComparison.Ordinal) && option.Contains('=');

    private static int ParseStudents(string text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var count) && count is >= 1 and <= MaxStudents
            ? count
            : throw new FormatException($"--students requires a whole number from 1 to {MaxStudents}.");

    private static HallPhase ParsePhase(string name) =>
        name.All(char.IsLetter) && Enum.TryParse<HallPhase>(name, ignoreCase: true, out var phase)
            ? phase
            : throw new FormatException($"Unknown phase '{name}'.");

    private static string FindServer(string path) =>
        File.Exists(path) ? Path.GetFullPath(path) : throw new FormatException($"The file '{path}' does not exist.");
}
