namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>Route metadata that marks a route under /runs/{run} that is also mapped for the main run.</summary>
internal sealed class PerRunCopy
{
    public static readonly PerRunCopy Instance = new();
}
