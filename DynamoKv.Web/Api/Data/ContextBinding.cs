namespace DynamoKv.Web.Api.Data;

/// <summary>Binds the contexts in responses to their key, unless a member of the cluster might reject them.</summary>
internal static class ContextBinding
{
    /// <summary>Returns the key to bind a context to, or null if the context must stay unbound.</summary>
    public static Key? GetBinding(this IClusterSession session, Key key) => session.BindsContexts ? key : null;

    public static string EncodeFor(this CausalContext context, ApiRequestContext call) =>
        context.EncodeFor(call.Session.GetBinding(call.Key));
}
