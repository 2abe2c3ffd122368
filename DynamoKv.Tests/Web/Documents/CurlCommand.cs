using System.Net.Http.Headers;
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Documents;

/// <summary>
/// A parsed curl command. Only -X, -H, -d, -i and -s are accepted, so the documentation cannot use an untested option.
/// </summary>
internal sealed partial record CurlCommand(string Line, HttpMethod Method, string Url, IReadOnlyList<string> Headers, string? Body)
{
    /// <summary>Parses a command line, honoring single and double quotes.</summary>
    /// <exception cref="FormatException">The line uses an unsupported option or has no URL.</exception>
    public static CurlCommand Parse(string line)
    {
        var arguments = ArgumentRegex().Matches(line).Select(match => match.Value.Trim('\'', '"')).ToArray();
        var (method, url, body) = ((string?)null, (string?)null, (string?)null);
        var headers = new List<string>();
        for (var index = 1; index < arguments.Length; index++)
        {
            switch (arguments[index])
            {
                case "-X": method = arguments[++index]; break;
                case "-H": headers.Add(arguments[++index]); break;
                case "-d": body = arguments[++index]; break;
                case "-i" or "-s": break;
                case ['-', ..]: throw new FormatException($"'{arguments[index]}' in '{line}' is not a supported curl option.");
                default: url = arguments[index]; break;
            }
        }

        method ??= body is null ? "GET" : "POST";
        return new CurlCommand(line, new HttpMethod(method), url ?? throw new FormatException($"'{line}' has no URL."), headers, body);
    }

    /// <summary>Returns the curl commands in the fenced shell blocks of a Markdown document.</summary>
    public static IEnumerable<CurlCommand> ExtractFromMarkdown(string markdown) =>
        ShellBlockRegex().Matches(markdown)
            .SelectMany(block => block.Groups[1].Value.Replace("\\\n", " ", StringComparison.Ordinal).Split('\n'))
            .Where(line => line.StartsWith("curl ", StringComparison.Ordinal))
            .Select(Parse);

    /// <summary>Builds the request, replacing the documented server address with the given address.</summary>
    public HttpRequestMessage ToRequest(string address)
    {
        var request = new HttpRequestMessage(Method, Url.Replace("http://localhost:8080", address, StringComparison.Ordinal));
        if (Body is not null)
        {
            request.Content = new ByteArrayContent(Encoding.UTF8.GetBytes(Body));
            // This is curl's default content type.
            request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/x-www-form-urlencoded");
        }

        foreach (var header in Headers)
        {
            var (name, value) = (header.Split(':')[0], header[(header.IndexOf(':') + 1)..].Trim());
            if (name.Equals("Content-Type", StringComparison.OrdinalIgnoreCase))
            {
                request.Content!.Headers.ContentType = MediaTypeHeaderValue.Parse(value);
            }
            else
            {
                request.Headers.Add(name, value);
            }
        }

        return request;
    }

    [GeneratedRegex("'[^']*'|\"[^\"]*\"|[^\\s'\"]+")]
    private static partial Regex ArgumentRegex();

    [GeneratedRegex("```sh\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex ShellBlockRegex();
}
