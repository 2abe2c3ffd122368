using System.Diagnostics;
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live.Members;

/// <summary>Creates a tracing activity for each client request. Activities never contain keys or values.</summary>
internal static class OperationTracing
{
    public const string SourceName = "DynamoKv";

    private static readonly ActivitySource Source = new(SourceName);

    public static bool IsEnabled => Source.HasListeners();

    /// <summary>Submits a request, wrapping it in an activity only if a listener is attached.</summary>
    /// <param name="request">Creates the request from its ID, or throws to prevent it from starting.</param>
    public static Task<ClientResponse> SubmitAsync(
        INodeHost host, OperationKind kind, Func<OperationId, ClientRequest> request) =>
        IsEnabled ? SubmitWithActivityAsync(host, kind, request) : host.SubmitAsync(request, CancellationToken.None);

    private static async Task<ClientResponse> SubmitWithActivityAsync(
        INodeHost host, OperationKind kind, Func<OperationId, ClientRequest> request)
    {
        using var activity = Source.StartActivity("request", ActivityKind.Internal);
        activity?.SetTag("dynamokv.node", host.Id.Value);
        activity?.SetTag("dynamokv.operation", OperationMetricLabels.Classify(kind));
        try
        {
            var response = await host.SubmitAsync(request, CancellationToken.None);
            RecordOutcome(activity, response);
            return response;
        }
        catch (Exception failed)
        {
            // The message is omitted because it may contain a key.
            activity?.SetStatus(ActivityStatusCode.Error, failed.GetType().Name);
            throw;
        }
    }

    private static void RecordOutcome(Activity? activity, ClientResponse response)
    {
        var outcome = OperationMetricLabels.Classify(response);
        activity?.SetTag("dynamokv.outcome", OperationMetricLabels.Labels[outcome]);
        activity?.SetTag("dynamokv.coordinator", response.Coordinator.Value);
        if (outcome > 0)
        {
            activity?.SetStatus(ActivityStatusCode.Error, OperationMetricLabels.Labels[outcome]);
        }
    }
}
