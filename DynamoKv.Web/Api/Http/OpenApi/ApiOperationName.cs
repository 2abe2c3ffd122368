namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>Route metadata with the route's tag and its operation ID, before any suffix is added.</summary>
internal sealed record ApiOperationName(ApiTag Tag, string Id);
