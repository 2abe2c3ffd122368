using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Riak;

namespace DynamoKv.Web.Api;

/// <summary>
/// Restores the dot segments that the server removed from a path that is served from its raw form. Otherwise, a key
/// such as "../../../x" would make the request look like one for another route. It must precede every guard.
/// </summary>
internal sealed class RawPathMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext context)
    {
        var raw = KeyPathMiddleware.GetRawPath(context);
        if (raw != context.Request.Path.Value && (KeyPathMiddleware.HasKey(raw) || RiakPathParser.IsRiakPath(raw)))
        {
            context.Request.Path = PathString.FromUriComponent(raw);
        }

        return next(context);
    }
}
