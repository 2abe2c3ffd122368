// Declares, validates and parses the query parameters of a route.
namespace DynamoKv.Web.Api.Http;

/// <summary>The name, type and OpenAPI description of a query parameter.</summary>
internal sealed record QueryParameter(string Name, ApiValueKind Kind, string Description);

/// <summary>The data type of a query parameter or body field.</summary>
internal enum ApiValueKind
{
    Text,
    Number,
    Decimal,
    Flag,
}

/// <summary>Route metadata that lists the query parameters that the route accepts.</summary>
internal sealed record AllowedQueryParameters(IReadOnlyList<QueryParameter> Parameters)
{
    /// <summary>Rejects unknown or repeated query parameters instead of ignoring them.</summary>
    public void Validate(IQueryCollection query)
    {
        if (FindProblem(query) is { } problem)
        {
            throw ApiException.BadRequest(problem);
        }
    }

    /// <summary>Describes the first unknown or repeated query parameter, or returns null if there is none.</summary>
    public string? FindProblem(IQueryCollection query)
    {
        foreach (var (name, values) in query)
        {
            if (!Parameters.Any(parameter => string.Equals(parameter.Name, name, StringComparison.OrdinalIgnoreCase)))
            {
                return Parameters.Count == 0
                    ? $"Unknown query parameter '{name}'. This route does not accept query parameters."
                    : InputExcerpt.FormatUnknownName("query parameter", name, [.. Parameters.Select(parameter => parameter.Name)]);
            }

            if (values.Count > 1)
            {
                return $"The query parameter '{name}' appears {values.Count} times. Specify it only once.";
            }
        }

        return null;
    }
}

/// <summary>Parses query parameter values and reports malformed values as 400 errors.</summary>
internal static class ApiQueryExtensions
{
    public static string? GetText(this IQueryCollection query, string name) =>
        query.TryGetValue(name, out var values) ? values.ToString() : null;

    public static int? GetInteger(this IQueryCollection query, string name, int min, int max)
    {
        if (query.GetText(name) is not { } text)
        {
            return null;
        }

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) && value >= min && value <= max
            ? value
            : throw ApiException.BadRequest(
                $"The query parameter '{name}' must be an integer from {min} to {max}, not '{text}'.");
    }

    public static bool GetFlag(this IQueryCollection query, string name) => query.GetOptionalFlag(name) ?? false;

    public static bool? GetOptionalFlag(this IQueryCollection query, string name) => query.GetText(name) switch
    {
        null => null,
        // Parsing is case-insensitive, because Python clients send "True".
        var text when bool.TryParse(text, out var choice) => choice,
        var text => throw ApiException.BadRequest($"The query parameter '{name}' must be true or false, not '{text}'."),
    };
}
