using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.RunRecords;

namespace DynamoKv.Web.Cli.Run;

/// <summary>The runs of one sweep cell, in seed order, and their pooled results.</summary>
/// <param name="Title">The name of the scenario, followed by the cell's label if there is a sweep.</param>
internal sealed record CellRuns(string Title, RunRecord[] Runs, SweepCellReport Report);
