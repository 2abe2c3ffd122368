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

        The server is a separate process. The teacher and the students use its pages over real, compressed
        connections from one address, with 11 screen sizes, but do not draw them. Every lecture begins with arrival.
          arrival    Within 20 s, each student loads the styles and scripts over six connections, and joins.
                     The delay lasts until the student has joined.
          slides     The teacher presses Next every 2 s, through six slides.
                     The delay lasts until a student's page has the new slide.
          vote       All students vote within 5 s. The delay lasts until the page confirms the vote.
          lab        The class follows the Lab's four default pictures for 15 s. No delay is measured.
          reconnect  The server is killed and restarted, and all pages reload at once.
                     The delay lasts until the student is back in the class.
          lessons    100 students open a lesson and take two steps, one every 10 s, while the teacher watches Teach.
                     The delay lasts until the page has the next step.

        An update is a render that changes a student's page. CPU time and memory are those of the server process,
        and memory is the resident size at the end of a phase. A student is turned away if a request is refused, the
        page loses its connection, or a response takes more than 60 s. A vote is lost unless the page confirms it and
        the archive contains it, also after the restart. In either case, the command exits with 1.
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
