using System.CommandLine;
using DynamoKv.Engine.Experiments.Published;

namespace DynamoKv.Web.Cli.Experiment;

/// <summary>The options that tell 'experiment pbs' how to read a CSV file.</summary>
internal sealed class LatencyFileOptions
{
    private readonly Option<string> _unitOption = CliOptions.CreateChoice("--unit", ["s", "ms", "us", "ns"],
        "Unit of the latencies for 'pbs', unless a column name includes one. Default: ms.");

    private readonly Dictionary<string, Option<string>> _columnOptions = LatencySamples.LegNames.ToDictionary(
        leg => leg,
        leg => CliOptions.CreateString(
            LatencyCsvOptions.GetColumnOption(leg), "column", $"Name or number of the CSV column '{leg}', for 'pbs'. Default: detected from the header."));

    public Option[] All => [_unitOption, .. _columnOptions.Values];

    /// <summary>Returns the values of the options, or null if none was specified.</summary>
    public LatencyCsvOptions? Bind(ParseResult result)
    {
        var columns = _columnOptions.Where(column => result.GetValue(column.Value) is not null)
            .ToImmutableDictionary(column => column.Key, column => result.GetRequiredValue(column.Value));
        var unit = result.GetValue(_unitOption);
        return columns.IsEmpty && unit is null ? null : new LatencyCsvOptions(columns, unit);
    }
}
