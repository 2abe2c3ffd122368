namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>A read-only view of a run for reports and exports: its description, log and results.</summary>
public interface IReadOnlyRun : IRunInfo, IClusterLog, IRunVerdicts;
