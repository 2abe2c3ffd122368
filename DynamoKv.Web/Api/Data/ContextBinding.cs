namespace DynamoKv.Web.Api.Data;

/// <summary>Binds the contexts in responses to their key.</summary>
internal static class ContextBinding
{
    public static string EncodeFor(this CausalContext context, ApiRequestContext call) => context.EncodeFor(call.Key);
}
