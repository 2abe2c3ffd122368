using DynamoKv.Web.Api;

namespace DynamoKv.Web.Hosting.Administration;

/// <summary>The live data of a whole cluster as a file.</summary>
internal static class ClusterExport
{
    private const string Route = "/api/v1/export";
    private const string Partial = $"?{ExportStream.PartialQuery}";
    private const string Switch = "--partial";

    /// <summary>Writes the file, and says so where members were silent; gives its rows.</summary>
    public static async Task<long> WriteAsync(AdminCall call, string file)
    {
        try
        {
            return await FetchAsync(call, file);
        }
        catch (ServerRefusedException refusal)
        {
            // The server speaks to clients of its API: whoever typed a command needs its switch.
            throw new ServerRefusedException(refusal.Message.Replace(Partial, Switch, StringComparison.Ordinal));
        }
    }

    private static async Task<long> FetchAsync(AdminCall call, string file)
    {
        using var answer = await call.Client.StreamAsync(HttpMethod.Get, call.Has("partial") ? Route + Partial : Route, null);
        var rows = await BackupFiles.KeepAsync(call.Client, answer, file, lines => lines.LongCount());
        var coverage = answer.Headers.TryGetValues(ExportStream.CoverageHeader, out var said) ? said.First().Split(" of ") : [];
        if (coverage is [var asked, var all] && asked != all)
        {
            await call.Errors.WriteLineAsync($"Only {asked} of {all} members answered: what the others hold alone is missing.");
        }

        return rows;
    }
}
