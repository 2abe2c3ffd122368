namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>The command-line arguments of the "client" command.</summary>
public sealed record ClientBenchmarkOptions
{
    private const int MaxCallers = 256;
    private const int MaxRounds = 1_000;
    private const int MaxSeconds = 3_600;

    public static string Usage { get; } = $"""
        Usage: client [<option>...]
        Compares the rate of each feature of the .NET client with that of the same requests through a bare HttpClient,
        in alternating rounds on three durable nodes. Each caller has its own keys.
          --features A,B    The features below (default: all)
          --sizes A,B       small (100 bytes), large (100 KB) (default: both)
          --callers A,B     Numbers of concurrent callers (default: 1,16)
          --schemes A,B     http, https (default: both). HTTPS includes a token and TLS between nodes, and needs Linux.
          --rounds N        Rounds per side of a row (default: 6)
          --milliseconds N  Duration of a round (default: 300)
          --warm-up N       Seconds of warm-up per cluster (default: 60)
        Features, with their references:
          {string.Join("\n  ", ClientFeature.All.Select(feature => $"{feature.Name,-19}{feature.Description}"))}
        """;

    internal IReadOnlyList<ClientFeature> Features { get; private init; } = ClientFeature.All;

    internal IReadOnlyList<int> Sizes { get; private init; } = [SampleValues.SmallBytes, SampleValues.LargeBytes];

    internal IReadOnlyList<int> Callers { get; private init; } = [1, 16];

    internal IReadOnlyList<string> Schemes { get; private init; } = [Uri.UriSchemeHttp, Uri.UriSchemeHttps];

    internal int Rounds { get; private init; } = 6;

    internal TimeSpan RoundDuration { get; private init; } = TimeSpan.FromMilliseconds(300);

    internal TimeSpan WarmUp { get; private init; } = TimeSpan.FromSeconds(60);

    /// <summary>The selected features, each with every selected size that it has.</summary>
    internal IEnumerable<(ClientFeature Feature, int Bytes)> Workloads => Features.SelectMany(
        feature => Sizes.Where(bytes => bytes == (feature.OnlyBytes ?? bytes)), (feature, bytes) => (feature, bytes));

    /// <summary>Parses the arguments that follow the command name.</summary>
    /// <exception cref="FormatException">An argument is invalid. The message is meant for the user.</exception>
    public static ClientBenchmarkOptions Parse(IEnumerable<string> arguments)
    {
        var options = arguments.Chunk(2).Aggregate(
            new ClientBenchmarkOptions(), (earlier, pair) => earlier.Apply(pair[0], pair is [_, var text] ? text : ""));
        return options.Workloads.Any()
            ? options
            : throw new FormatException("The selected features are not measured with that size. Omit --sizes.");
    }

    private ClientBenchmarkOptions Apply(string option, string value)
    {
        return option switch
        {
            "--features" => this with
            {
                Features = ParseList(
                    name => ClientFeature.All.FirstOrDefault(feature => feature.Name == name) ?? throw Unknown(name)),
            },
            "--sizes" => this with
            {
                Sizes = ParseList(name => name switch
                {
                    "small" => SampleValues.SmallBytes,
                    "large" => SampleValues.LargeBytes,
                    _ => throw Unknown(name),
                }),
            },
            "--callers" => this with { Callers = ParseList(text => ParseNumber(text, 1, MaxCallers)) },
            "--schemes" => this with
            {
                Schemes = ParseList(name => name is "http" or "https" ? name : throw Unknown(name)),
            },
            "--rounds" => this with { Rounds = ParseNumber(value, 1, MaxRounds) },
            "--milliseconds" => this with
            {
                RoundDuration = TimeSpan.FromMilliseconds(ParseNumber(value, 1, 1_000 * MaxSeconds)),
            },
            "--warm-up" => this with { WarmUp = TimeSpan.FromSeconds(ParseNumber(value, 0, MaxSeconds)) },
            _ => throw new FormatException($"Unknown option '{option}'."),
        };

        T[] ParseList<T>(Func<string, T> parse) => [.. value.Split(',').Select(parse).Distinct()];

        FormatException Unknown(string name) => new($"{option} does not accept '{name}'.");

        int ParseNumber(string text, int min, int max) =>
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= min && number <= max
                ? number
                : throw new FormatException($"{option} requires a whole number from {min} to {max}.");
    }
}
