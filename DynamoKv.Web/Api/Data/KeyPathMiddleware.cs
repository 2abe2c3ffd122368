using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text.Unicode;
using Microsoft.AspNetCore.Http.Features;

namespace DynamoKv.Web.Api.Data;

/// <summary>
/// Extracts the key from the raw request path and replaces it with a placeholder for routing. A key can contain '/',
/// '%' or "..", which servers would otherwise decode, normalize or route on. The key is percent-decoded exactly once.
/// </summary>
internal sealed class KeyPathMiddleware(RequestDelegate next, TimeProvider time)
{
    private const string Placeholder = "key";
    private const string DataSegment = "data/";
    private const string KeysSegment = "keys/";
    private const string MainRunDataPrefix = "/api/v1/" + DataSegment;
    private const string DotSegmentAdvice =
        " Many HTTP clients remove the keys '.' and '..' when they normalize the path. With curl, use --path-as-is.";
    private const int MaxStackBytes = 128;
    private static readonly string[] KeyRouteSuffixes = ["/preference-list", "/replicas"];

    /// <summary>Returns the key extracted from the request path.</summary>
    /// <exception cref="ApiException">The path does not match its route exactly (404).</exception>
    public static Key GetKey(HttpContext context) => context.Items[typeof(KeyPathMiddleware)] is Key key
        ? key
        : throw new ApiException(StatusCodes.Status404NotFound,
            "The path does not match the route exactly. Use /api/v1/data/{key}, with the part before the key in lowercase.");

    /// <summary>Returns the key of a request to /api/v1/data/{key}, or null for another path or an invalid key.</summary>
    public static Key? FindMainRunKey(HttpContext context) =>
        GetRawPath(context) is var path && path.StartsWith(MainRunDataPrefix, StringComparison.Ordinal)
        && TryDecode(path.AsSpan(MainRunDataPrefix.Length), out var text) && Key.TryCreate(text, out var key, out _)
            ? key
            : null;

    /// <summary>Returns true if a raw path belongs to a route that has a key.</summary>
    public static bool HasKey(string rawPath) => TrySplit(rawPath, out _);

    public Task InvokeAsync(HttpContext context)
    {
        if (!TrySplit(GetRawPath(context), out var split))
        {
            return next(context);
        }

        if (!TryDecode(split.RawKey, out var text))
        {
            return ProblemResults.Create(400,
                "The key in the path is not valid percent-encoded UTF-8. Encode each byte once as %XX.",
                time).ExecuteAsync(context);
        }

        if (!Key.TryCreate(text, out var key, out var error))
        {
            return ProblemResults.Create(400, text.Length == 0 ? error + DotSegmentAdvice : error, time).ExecuteAsync(context);
        }

        context.Items[typeof(KeyPathMiddleware)] = key;
        context.Request.Path = split.Before + Placeholder + split.After;
        return next(context);
    }

    /// <summary>Returns the path as the client sent it, without the query string.</summary>
    public static string GetRawPath(HttpContext context)
    {
        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget ?? "";
        var authority = target.IndexOf("://", StringComparison.Ordinal);
        if (!target.StartsWith('/') && authority > 0)
        {
            var root = target.IndexOf('/', authority + 3);
            target = root < 0 ? "/" : target[root..];
        }

        if (!target.StartsWith('/'))
        {
            // The server did not provide the raw target, so re-encode the decoded path.
            return context.Request.Path.ToUriComponent();
        }

        var query = target.IndexOf('?');
        return query < 0 ? target : target[..query];
    }

    private static bool TrySplit(string path, out (string Before, string RawKey, string After) split)
    {
        split = default;
        if (GetRunPrefix(path) is not { } root)
        {
            return false;
        }

        var rest = path.AsSpan(root.Length);
        if (rest.StartsWith(DataSegment))
        {
            split = (root + DataSegment, rest[DataSegment.Length..].ToString(), "");
            return true;
        }

        return rest.StartsWith(KeysSegment) && TrySplitSuffix(root + KeysSegment, rest[KeysSegment.Length..].ToString(), out split);
    }

    private static bool TrySplitSuffix(string before, string rest, out (string Before, string RawKey, string After) split)
    {
        var suffix = Array.Find(KeyRouteSuffixes, candidate => rest.EndsWith(candidate, StringComparison.Ordinal));
        split = suffix is null ? default : (before, rest[..^suffix.Length], suffix);
        return suffix is not null;
    }

    /// <summary>Returns the path prefix "/api/v1/" or "/api/v1/runs/{run}/", or null if neither matches.</summary>
    private static string? GetRunPrefix(string path)
    {
        const string Root = "/api/v1/";
        const string Runs = Root + "runs/";
        if (!path.StartsWith(Root, StringComparison.Ordinal))
        {
            return null;
        }

        if (!path.StartsWith(Runs, StringComparison.Ordinal))
        {
            return Root;
        }

        var end = path.IndexOf('/', Runs.Length);
        return end > Runs.Length ? path[..(end + 1)] : null;
    }

    private static bool TryDecode(ReadOnlySpan<char> raw, [NotNullWhen(true)] out string? text)
    {
        text = null;
        var bytes = raw.Length <= MaxStackBytes ? stackalloc byte[MaxStackBytes] : new byte[raw.Length];
        var count = 0;
        for (var index = 0; index < raw.Length; index++, count++)
        {
            if (raw[index] == '%')
            {
                if (index + 2 >= raw.Length
                    || Convert.FromHexString(raw.Slice(index + 1, 2), bytes[count..], out _, out _) != OperationStatus.Done)
                {
                    return false;
                }

                index += 2;
            }
            else if (char.IsAscii(raw[index]))
            {
                bytes[count] = (byte)raw[index];
            }
            else
            {
                return false;
            }
        }

        text = Utf8.IsValid(bytes[..count]) ? Encoding.UTF8.GetString(bytes[..count]) : null;
        return text is not null;
    }
}
