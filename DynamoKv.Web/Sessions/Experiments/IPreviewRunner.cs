namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Provides the runs of experiment pages in a host that cannot start threads.</summary>
internal interface IPreviewRunner
{
    /// <summary>The number of runs that can be in progress at once.</summary>
    int Concurrency { get; }

    /// <summary>Returns the run's result, or null if the run was canceled first.</summary>
    Task<PreviewRunResult?> RunAsync(PreviewRun run);
}
