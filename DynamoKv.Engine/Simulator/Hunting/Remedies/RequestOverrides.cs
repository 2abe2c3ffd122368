using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Hunting.Remedies;

/// <summary>Reads and changes the request options in a workload, which override the cluster's settings.</summary>
internal static class RequestOverrides
{
    public static IEnumerable<RequestOptions> List(ScenarioFile file) =>
    [
        file.Workload?.Request ?? RequestOptions.None,
        .. (file.Workload?.Script ?? []).Select(step => step.Options ?? RequestOptions.None),
    ];

    public static ScenarioFile Change(ScenarioFile file, Func<RequestOptions, RequestOptions> change) => file with
    {
        Workload = file.Workload is not { } workload ? null : workload with
        {
            Request = change(workload.Request),
            Script =
            [
                .. workload.Script.Select(step => step.Options is { } own ? step with { Options = change(own) } : step),
            ],
        },
    };
}
