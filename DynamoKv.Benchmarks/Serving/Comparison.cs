// Two sides of a row, measured in turns.
namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// One side of a row: what it is, and how a round of it is measured. It is warmed once, however many rows it is in.
/// </summary>
internal sealed record Side(string Name, Func<TimeSpan, Task<LoadFigures>> RoundAsync);

/// <summary>What a row must reach.</summary>
/// <param name="Target">The ratio that is wanted.</param>
/// <param name="Floor">The ratio that may not be missed.</param>
internal sealed record Aim(double Target, double Floor);

/// <summary>Measures two sides in turns, so that what else the machine does hits both, and prints a line.</summary>
internal sealed class Comparison(TextWriter writer, int rounds, TimeSpan length)
{
    /// <summary>
    /// How long each side is asked before it is measured for the first time: as long as its methods are still compiled
    /// anew, it is slower than it will be. After 30 s that can still be a tenth of the processors' time.
    /// </summary>
    public static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(45);

    private readonly List<string> _belowFloor = [];
    private readonly HashSet<Side> _warm = [];
    private readonly Func<double>? _stolen = OperatingSystem.IsLinux() ? ProcessorTimes.WatchStolen() : null;

    /// <summary>Names the machine's state and opens the table.</summary>
    public void Open()
    {
        writer.WriteLine(Report.Machine());
        writer.WriteLine(string.Create(CultureInfo.InvariantCulture, $"Medians of {rounds} alternating rounds of {length.TotalSeconds:0.#} s per system. Initial load average: {LoadAverage()}"));
        writer.WriteLine();
        writer.WriteLine("| Benchmark | Measured | Baseline | Ratio (lowest to highest) | Target | Minimum | Result |");
        writer.WriteLine("|---|---|---|---|---|---|---|");
    }

    /// <summary>Names the rows below their floor; false: there are some.</summary>
    public bool Close()
    {
        writer.WriteLine();
        if (_stolen?.Invoke() is > 0 and var share)
        {
            writer.WriteLine(string.Create(CultureInfo.InvariantCulture, $"CPU steal time (time used by other virtual machines): {share:0%}."));
        }

        writer.WriteLine(_belowFloor.Count == 0 ? "No result is below its required minimum." : $"Results below the required minimum: {string.Join("; ", _belowFloor)}.");
        return _belowFloor.Count == 0;
    }

    /// <summary>One row: ours over the other.</summary>
    public async Task LineAsync(string row, Side ours, Side other, Aim? aim)
    {
        var (mine, theirs) = await InTurnsAsync(ours, other);
        var ratios = mine.Zip(theirs, (left, right) => left.PerSecond / right.PerSecond).Order().ToList();
        var ratio = ratios[ratios.Count / 2];
        if (ratio < aim?.Floor)
        {
            _belowFloor.Add(row);
        }

        var verdict = aim is null ? "" : ratio >= aim.Target ? "target met" : ratio >= aim.Floor ? "above minimum" : "BELOW MINIMUM";
        writer.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"| {row} | {Text(ours, mine)} | {Text(other, theirs)} | {ratio:0.00} ({ratios[0]:0.00} to {ratios[^1]:0.00}) | {aim?.Target:0.##} | {aim?.Floor:0.##} | {verdict} |"));
    }

    /// <summary>A row that was measured in its own way.</summary>
    public void Line(string row, string figure, string target, bool isReached, bool isAboveFloor = true)
    {
        if (!isAboveFloor)
        {
            _belowFloor.Add(row);
        }

        writer.WriteLine($"| {row} | {figure} | | | {target} | | {(isReached ? "target met" : isAboveFloor ? "target missed" : "BELOW MINIMUM")} |");
    }

    /// <summary>A figure that has no target.</summary>
    public void Line(string row, string figure) => writer.WriteLine($"| {row} | {figure} | | | | | |");

    /// <summary>A side by itself, without a target.</summary>
    public async Task LineAsync(string row, Side ours) => Line(row, Text(ours, await RoundsAsync(ours)));

    /// <summary>A figure that is compared with no other side.</summary>
    public async Task LineAsync(string row, Side ours, Func<LoadFigures, (string Text, bool IsReached, bool IsAboveFloor)> judge, string target)
    {
        var (text, isReached, isAboveFloor) = judge(LoadFigures.Median(await RoundsAsync(ours)));
        Line(row, text, target, isReached, isAboveFloor);
    }

    /// <summary>The 99th percentile of a side whose rate is given, so that its rounds differ in nothing else.</summary>
    /// <param name="control">Shows how much of a tail the machine and the load tool make by themselves.</param>
    public async Task TailAsync(string row, Side ours, Side control, double mostMilliseconds)
    {
        var (mine, theirs) = await InTurnsAsync(ours, control);
        var (tail, text) = TailOf(mine);
        var verdict = tail < mostMilliseconds ? "target met" : "target missed";
        writer.WriteLine($"| {row} | {text} | {control.Name}: {TailOf(theirs).Text} | | < {mostMilliseconds} ms | | {verdict} |");
    }

    private static (double Milliseconds, string Text) TailOf(List<LoadFigures> rounds)
    {
        var sorted = rounds.OrderBy(Tail).ToList();
        var middle = sorted[sorted.Count / 2];
        return (Tail(middle), string.Create(
            CultureInfo.InvariantCulture,
            $"{Tail(middle):0.0} ms ({Tail(sorted[0]):0.0} to {Tail(sorted[^1]):0.0}) at {middle.PerSecond:N0}/s, p50 {middle.Milliseconds(0.5):0.0} ms"));

        static double Tail(LoadFigures round) => round.Milliseconds(0.99);
    }

    private async Task<(List<LoadFigures> Mine, List<LoadFigures> Theirs)> InTurnsAsync(Side ours, Side other)
    {
        await WarmAsync(ours);
        await WarmAsync(other);
        var (mine, theirs) = (new List<LoadFigures>(), new List<LoadFigures>());
        for (var round = 0; round < rounds; round++)
        {
            mine.Add(await ours.RoundAsync(length));
            theirs.Add(await other.RoundAsync(length));
        }

        return (mine, theirs);
    }

    private async Task<List<LoadFigures>> RoundsAsync(Side side)
    {
        await WarmAsync(side);
        var figures = new List<LoadFigures>();
        for (var round = 0; round < rounds; round++)
        {
            figures.Add(await side.RoundAsync(length));
        }

        return figures;
    }

    private Task<LoadFigures> WarmAsync(Side side) => side.RoundAsync(_warm.Add(side) ? WarmUp : length);

    private static string Text(Side side, List<LoadFigures> rounds)
    {
        var middle = LoadFigures.Median(rounds);
        var failed = rounds.Sum(round => round.Failed);
        var tail = middle.Microseconds.Length == 0 ? ""
            : string.Create(CultureInfo.InvariantCulture, $", p50 {middle.Milliseconds(0.5):0.0} ms, p99 {middle.Milliseconds(0.99):0.0} ms");
        var work = middle.ProcessorSeconds is not { } seconds ? ""
            : string.Create(CultureInfo.InvariantCulture, $", {1e6 * seconds / middle.Done:0.0} us of CPU time per operation");
        var longest = failed > 0 ? $", {failed} failed, the slowest response took {rounds.Max(round => round.Milliseconds(1)):0} ms" : "";
        return string.Create(CultureInfo.InvariantCulture, $"{side.Name}: {middle.PerSecond:N0}/s{tail}{work}{longest}");
    }

    private static string LoadAverage() => File.Exists("/proc/loadavg") ? File.ReadAllText("/proc/loadavg").Split(' ')[0] : "unknown";
}
