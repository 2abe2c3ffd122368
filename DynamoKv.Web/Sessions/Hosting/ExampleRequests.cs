namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>Formats the example requests that a server prints and shows, in the syntax of one shell.</summary>
/// <param name="Authorization">Sends the access token from the variable that the admin commands read.</param>
internal sealed record ExampleRequests(string Program, string PutMethod, string JsonBody, string Authorization)
{
    public const string TokenVariable = "DYNAMOKV_TOKEN";

    public static ExampleRequests Curl { get; } = new(
        "curl", "-X PUT", "-H 'Content-Type: application/json' -d",
        $" -H \"Authorization: Bearer ${TokenVariable}\"");

    /// <summary>Avoids curl.exe, because Windows PowerShell removes the quotes from its JSON argument.</summary>
    public static ExampleRequests PowerShell { get; } = new(
        "Invoke-RestMethod", "-Method Put", "-ContentType application/json -Body",
        $" -Headers @{{Authorization = \"Bearer $env:{TokenVariable}\"}}");

    public static ExampleRequests ForThisSystem => OperatingSystem.IsWindows() ? PowerShell : Curl;

    public string FormatPut(string address, bool needsToken) =>
        $"{Program} {PutMethod} {FormatTarget(address, needsToken)} {JsonBody} '{{\"value\": \"milk\"}}'";

    public string FormatGet(string address, bool needsToken) => $"{Program} {FormatTarget(address, needsToken)}";

    private string FormatTarget(string address, bool needsToken) =>
        $"{address}/api/v1/data/cart{(needsToken ? Authorization : "")}";
}
