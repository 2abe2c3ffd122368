// The query parameters that a route knows.

namespace DynamoKv.Web.Api;

/// <summary>A query parameter: its name, kind for the description, and a sentence.</summary>
internal sealed record QueryParameter(string Name, QueryKind Kind, string Description);

/// <summary>What a query parameter holds.</summary>
internal enum QueryKind
{
    Text,
    Number,
    Decimal,
    Flag,
}

/// <summary>Route metadata: exactly these parameters are accepted, and described in the OpenAPI document.</summary>
internal sealed record AcceptedQuery(IReadOnlyList<QueryParameter> Parameters)
{
    /// <summary>
    /// Refuses a parameter that the route does not know, or that is given twice: nothing is ignored in silence.
    /// </summary>
    public void Check(IQueryCollection query)
    {
        foreach (var (name, values) in query)
        {
            if (!Parameters.Any(parameter => string.Equals(parameter.Name, name, StringComparison.OrdinalIgnoreCase)))
            {
                throw ApiException.BadRequest(Parameters.Count == 0
                    ? $"Unknown query parameter '{name}'. This route does not accept query parameters."
                    : Shown.Unknown("query parameter", name, [.. Parameters.Select(parameter => parameter.Name)]));
            }

            if (values.Count > 1)
            {
                throw ApiException.BadRequest(
                    $"The query parameter '{name}' appears {values.Count} times. Specify it only once.");
            }
        }
    }
}

/// <summary>Reads query parameters that may be malformed.</summary>
internal static class QueryReading
{
    public static string? Text(this IQueryCollection query, string name) =>
        query.TryGetValue(name, out var values) ? values.ToString() : null;

    public static int? Number(this IQueryCollection query, string name, int low, int high)
    {
        if (query.Text(name) is not { } text)
        {
            return null;
        }

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) && value >= low && value <= high
            ? value
            : throw ApiException.BadRequest(
                $"The query parameter '{name}' must be an integer from {low} to {high}, not '{text}'.");
    }

    public static bool Flag(this IQueryCollection query, string name) => query.Choice(name) ?? false;

    /// <summary>Null: nothing was said.</summary>
    public static bool? Choice(this IQueryCollection query, string name) => query.Text(name) switch
    {
        null => null,
        var text when bool.TryParse(text, out var choice) => choice, // in any capitals: Python writes True
        var text => throw ApiException.BadRequest($"The query parameter '{name}' must be true or false, not '{text}'."),
    };
}
