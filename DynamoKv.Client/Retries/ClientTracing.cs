using System.Diagnostics;

namespace DynamoKv.Client.Retries;

/// <summary>Reports operations as spans that follow the OpenTelemetry conventions for database clients.</summary>
/// <remarks>Spans omit keys, values, tokens and error messages, all of which can contain user data.</remarks>
internal static class ClientTracing
{
    private static readonly ActivitySource Source =
        new("DynamoKv.Client", typeof(ClientTracing).Assembly.GetName().Version?.ToString(3));

    public static Activity? Start(string operation, int? batchSize = null)
    {
        if (!Source.HasListeners())
        {
            return null;
        }

        // Samplers see only the tags that are set at creation.
        KeyValuePair<string, object?>[] tags = [new("db.system.name", "dynamokv"), new("db.operation.name", operation)];
        return Source.StartActivity(operation, ActivityKind.Client, default(ActivityContext), tags)
            ?.SetTag("db.operation.batch.size", batchSize > 1 ? batchSize : null);
    }

    public static void RecordAttempt(Activity? activity, Uri node, int retries) => activity
        ?.SetTag("server.address", node.IdnHost)
        .SetTag("server.port", node.Port)
        .SetTag("dynamokv.retries", retries > 0 ? retries : null);

    public static void RecordError(Activity activity, Exception error)
    {
        var known = error as DynamoKvException;
        activity
            .SetStatus(ActivityStatusCode.Error)
            .SetTag("error.type", known?.Error.ToString() ?? error.GetType().FullName)
            .SetTag("db.response.status_code", known?.Status?.ToString(CultureInfo.InvariantCulture));
    }

    public static void RecordUnknownOutcome(Activity? activity, DynamoKvException? cause)
    {
        if (activity is not null && cause is not null)
        {
            RecordError(activity.SetTag("dynamokv.outcome", "unknown"), cause);
        }
    }
}
