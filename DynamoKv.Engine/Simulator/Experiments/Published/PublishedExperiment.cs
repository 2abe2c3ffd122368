using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>Base class for experiments that reproduce a published result with the production node code.</summary>
internal abstract class PublishedExperiment : IExperiment
{
    private ImmutableArray<ExperimentPart>? _parts;

    /// <inheritdoc/>
    public abstract string Name { get; }

    /// <inheritdoc/>
    public abstract string Title { get; }

    /// <inheritdoc/>
    public abstract string Claim { get; }

    /// <inheritdoc/>
    public abstract string Source { get; }

    /// <inheritdoc/>
    public virtual string? Setup => null;

    /// <inheritdoc/>
    public ImmutableArray<ExperimentPart> Parts =>
        _parts ??= [.. Plan().Select((one, number) => new ExperimentPart(number, one.Case, one.Seed, one.Trials))];

    /// <inheritdoc/>
    public string Run(ExperimentPart part, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        var figures = new ExperimentMetrics();
        Measure(part, figures, stop);
        return figures.ToLine();
    }

    /// <inheritdoc/>
    public ExperimentReport Conclude(IReadOnlyDictionary<int, string> results)
    {
        ArgumentNullException.ThrowIfNull(results);
        var sum = ExperimentMetrics.Sum(results);
        var rows = Rows(sum).ToImmutableArray();
        return new ExperimentReport
        {
            Rows = rows,
            Summary = Summary(rows),
            Plots = [.. Plots(sum)],
            Seeds = Parts.Min(part => part.Seed) is var first && Parts.Max(part => part.Seed) is var last && first == last ? $"{first}" : $"{first} to {last}",
            Done = results.Count,
            Parts = Parts.Length,
        };
    }

    /// <summary>Lists the experiment's parts. Parts that measure the same case must have distinct seeds.</summary>
    protected abstract IEnumerable<(string Case, ulong Seed, int Trials)> Plan();

    protected abstract void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop);

    protected abstract IEnumerable<ResultRow> Rows(ExperimentMetrics figures);

    protected virtual string Summary(ImmutableArray<ResultRow> rows) => "";

    protected virtual IEnumerable<Plot> Plots(ExperimentMetrics figures) => [];

    /// <summary>Splits a case's trials into parts with consecutive seeds.</summary>
    protected static IEnumerable<(string Case, ulong Seed, int Trials)> Cut(string name, ulong firstSeed, int trials, int most)
    {
        for (var (from, seed) = (0, firstSeed); from < trials; (from, seed) = (from + most, seed + 1))
        {
            yield return (name, seed, Math.Min(most, trials - from));
        }
    }
}
