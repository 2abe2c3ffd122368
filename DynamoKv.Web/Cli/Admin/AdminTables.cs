using System.Text.Json;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>Formats the server's responses to admin commands as text tables.</summary>
internal static class AdminTables
{
    /// <summary>Writes the status on a line of its own, because scripts parse that line.</summary>
    public static void WriteHealth(JsonElement response, TextWriter output)
    {
        output.WriteLine(response.GetProperty("status").GetString());
        if (response.TryGetProperty("message", out _))
        {
            WriteMessage(response, output);
        }
    }

    public static void WriteMessage(JsonElement response, TextWriter output) =>
        output.WriteLine(response.GetProperty("message").GetString());

    public static void WriteStatus(JsonElement response, TextWriter output)
    {
        var (node, storage, replication) = (response.GetProperty("node"), response.GetProperty("storage"), response.GetProperty("replication"));
        output.WriteLine(response.GetProperty("message").GetString());
        if (response.TryGetProperty("stop_blockers", out var blockers) && blockers.GetArrayLength() > 0)
        {
            var reasons = blockers.EnumerateArray()
                .GroupBy(blocker => DescribeStopReason(GetText(blocker, "reason")), blocker => GetText(blocker, "node"))
                .Select(nodes => $"{string.Join(", ", nodes)} {(nodes.Count() == 1 ? "is" : "are")} {nodes.Key}");
            output.WriteLine($"Do not stop a member yet: {string.Join("; ", reasons)}.");
        }
        else if (response.TryGetProperty("stop_warning", out var stopWarning))
        {
            output.WriteLine(stopWarning.GetString());
        }

        if (response.TryGetProperty("undo", out var undo))
        {
            WriteMessage(undo, output);
        }

        if (response.TryGetProperty("waiting", out var waiting) && waiting.GetArrayLength() > 0)
        {
            var waits = new TextTable("TASK", "WAITING FOR", "DURATION");
            foreach (var one in waiting.EnumerateArray())
            {
                waits.Add(ClusterHealthLogger.GetTaskName(GetText(one, "what")), FormatNames(one, "for"), FormatSeconds(one, "seconds"));
            }

            waits.Write(output);
        }

        string GetStorageMetric(string name) => storage.TryGetProperty("stale", out _) ? BuildInfo.Unknown : GetText(storage, name);
        var table = new TextTable("NODE", "STATUS",
            "UPTIME", "KEYS", "TOMBSTONES", "HINTS", "BYTES", "N/R/W", "ALIVE", "VERSION", "COMMIT", "SKEW");
        table.Add(
            GetText(node, "id"), GetText(node, "status"), FormatSeconds(node, "uptime_seconds"), GetStorageMetric("key_count"), GetStorageMetric("tombstone_count"), GetStorageMetric("hint_count"),
            GetStorageMetric("bytes"), $"{GetText(replication, "replication_factor")}/{GetText(replication, "read_quorum")}/{GetText(replication, "write_quorum")}",
            $"{GetText(replication, "alive_nodes")}/{GetText(replication, "total_nodes")}", GetText(response, "version"), FormatCommit(response),
            FormatClockSkew(response));
        table.Write(output);
        output.Write(CorruptRowQuery.FormatKeys(storage));
    }

    public static void WriteMembers(JsonElement response, TextWriter output)
    {
        var table = new TextTable("NODE", "STATUS", "PHASE", "ADDRESS", "INCARNATION", "PHI", "VERSION", "COMMIT", "RACK");
        foreach (var member in response.GetProperty("cluster_members").EnumerateObject().Select(member => member.Value))
        {
            table.Add(
                GetText(member, "node_id"), GetText(member, "status"), GetText(member, "phase"), GetText(member, "address"), GetText(member, "incarnation"), FormatDecimal(member, "phi"),
                GetTextOrUnknown(member, "version"), FormatCommit(member), GetText(member, "rack"));
        }

        table.Write(output);
    }

    public static void WriteRing(JsonElement response, TextWriter output)
    {
        var tokens = response.GetProperty("ring").GetProperty("ring").EnumerateArray()
            .ToLookup(token => GetText(token, "node_id"));
        var shares = response.GetProperty("shares").EnumerateArray().ToDictionary(member => GetText(member, "node_id"));
        var table = new TextTable("NODE", "STATUS", "TOKENS", "SHARE", "ADDRESS", "RACK");
        foreach (var node in response.GetProperty("nodes").EnumerateArray())
        {
            var id = GetText(node, "id");
            var (share, rack) = shares.TryGetValue(id, out var member)
                ? (FormatPercent(member, "share"), GetText(member, "rack"))
                : ("0.00%", "");
            table.Add(id, GetText(node, "status"), tokens[id].Count(), share, GetText(node, "address"), rack);
        }

        table.Write(output);
    }

    public static void WritePreferenceList(JsonElement response, TextWriter output)
    {
        output.WriteLine($"The key '{GetText(response, "key")}' hashes to ring position {GetText(response, "hash")}.");
        var table = new TextTable("POSITION", "NODE", "ROLE", "STATUS");
        foreach (var node in response.GetProperty("nodes").EnumerateArray())
        {
            table.Add(GetText(node, "position"), GetText(node, "node_id"), GetText(node, "role"), GetText(node, "status"));
        }

        table.Write(output);
    }

    public static void WriteHints(JsonElement response, TextWriter output)
    {
        output.WriteLine(
            $"Pending hints: {GetText(response, "total_hints")}. Dropped because the hint limit "
            + $"was reached: {GetText(response, "overflowed")}. Expired: {GetText(response, "expired")}.");
        WriteUnresponsive(response, "hints", output);
        var hints = response.GetProperty("hints").EnumerateArray().ToList();
        var holders = hints.Where(hint => GetText(hint, "overdue") is not ("" or "0"))
            .Select(hint => GetText(hint, "holder")).Distinct().ToList();
        if (holders.Count > 0)
        {
            output.WriteLine("Overdue hints may be the only copies of their writes. "
                + $"Keep the data of {string.Join(", ", holders)}, and run 'admin status' for the next steps.");
        }

        var table = new TextTable("HOLDER", "TARGET", "COUNT", "AGE", "REACHABLE", "IN FLIGHT", "OVERDUE");
        foreach (var hint in hints)
        {
            table.Add(
                GetText(hint, "holder"), GetText(hint, "intended"), GetText(hint, "count"),
                FormatSeconds(hint, "age_seconds"), GetText(hint, "reachable"), GetText(hint, "under_way"),
                GetText(hint, "overdue"));
        }

        table.Write(output);
    }

    public static void WriteTransfers(JsonElement response, TextWriter output)
    {
        WriteUnresponsive(response, "transfers", output);
        var table = new TextTable("FROM", "TO", "STATE", "KEYS DONE", "KEYS TOTAL", "BYTES/S", "REASON", "ERROR");
        foreach (var transfer in response.GetProperty("transfers").EnumerateArray())
        {
            table.Add(
                GetText(transfer, "from"), GetText(transfer, "to"), GetText(transfer, "state"), GetText(transfer, "keys_done"), GetText(transfer, "keys_total"), GetText(transfer, "bytes_per_second"),
                GetText(transfer, "reason"), GetText(transfer, "error"));
        }

        table.Write(output);
    }

    public static void WriteQuorum(JsonElement response, TextWriter output)
    {
        output.WriteLine(response.GetProperty("message").GetString());
        var table = new TextTable("", "N", "R", "W", "PR", "PW");
        Add("current", response.GetProperty("quorum"));
        if (response.GetProperty("next") is { ValueKind: JsonValueKind.Object } next)
        {
            Add("after the change", next);
        }

        table.Write(output);

        void Add(string when, JsonElement quorum) =>
            table.Add(when, GetText(quorum, "n"), GetText(quorum, "r"), GetText(quorum, "w"), GetText(quorum, "pr"), GetText(quorum, "pw"));
    }

    public static void WritePlan(JsonElement response, TextWriter output)
    {
        output.WriteLine(response.GetProperty("message").GetString());
        if (response.GetProperty("plan") is not { ValueKind: JsonValueKind.Object } plan)
        {
            return;
        }

        var about = plan.TryGetProperty("is_upper_bound", out _) ? "Up to about" : "About";
        output.WriteLine(
            $"The plan is stored on {GetText(plan, "at")}. Joining: {FormatNames(plan, "joining")}. "
            + $"Leaving: {FormatNames(plan, "leaving")}. "
            + $"{about} {GetText(plan, "keys_to_move")} key replicas will move.");
        var table = new TextTable("NODE", "BEFORE", "AFTER", "RACK");
        foreach (var share in plan.GetProperty("shares").EnumerateArray())
        {
            table.Add(
                GetText(share, "node_id"), FormatPercent(share, "before"), FormatPercent(share, "after"),
                GetText(share, "rack"));
        }

        table.Write(output);
        WriteDiskEstimates(plan, output);

        var option = $" --plan {GetText(plan, "id")}";
        if (plan.TryGetProperty("gives_up", out var givesUp) && givesUp.GetArrayLength() > 0)
        {
            option += $" --give-up {FormatNames(plan, "gives_up").Replace(", ", ",", StringComparison.Ordinal)}";
        }

        output.WriteLine($"To apply this plan, run: dynamokv admin commit{option}");
    }

    public static void WriteRepairs(IReadOnlyList<JsonElement> responses, TextWriter output)
    {
        var table = new TextTable("SOURCE", "TARGET", "CONSISTENT", "MISSING", "MISMATCHED", "EXTRA", "HASHES", "BYTES", "MESSAGE");
        foreach (var response in responses)
        {
            var found = response.GetProperty("comparison");
            table.Add(
                GetText(found, "source_node_id"), GetText(found, "target_node_id"), GetText(found, "is_consistent"), GetArrayLength(found, "missing_keys"), GetArrayLength(found, "mismatched_keys"),
                GetArrayLength(found, "extra_keys"), GetText(found, "hashes_compared"), GetText(found, "bytes_exchanged"), GetText(response, "message"));
        }

        table.Write(output);
    }

    // A simulation reports no estimates.
    private static void WriteDiskEstimates(JsonElement plan, TextWriter output)
    {
        if (!plan.TryGetProperty("disks", out var disks))
        {
            return;
        }

        output.WriteLine("Estimated disk space for new values, if each member has a volume of its own:");
        var table = new TextTable("NODE", "FREE NOW", "RECEIVES", "FREE AFTER");
        foreach (var disk in disks.EnumerateArray())
        {
            table.Add(
                GetText(disk, "node_id"), FormatBytes(disk, "free_bytes"), FormatBytes(disk, "incoming_bytes"),
                FormatBytes(disk, "free_bytes_after"));
        }

        table.Write(output);
    }

    private static string FormatBytes(JsonElement json, string name) => DiskEstimate.FormatBytes(
        json.GetProperty(name) is { ValueKind: JsonValueKind.Number } number ? number.GetInt64() : null);

    // A member reports "transferring" for the whole change, even after its own transfers have finished.
    private static string DescribeStopReason(string reason) => reason switch
    {
        "transferring" => "in a membership change",
        "slow_link" => "on a slow link",
        _ => reason.Replace('_', ' '),
    };

    /// <summary>Returns a property as text. Control characters are escaped, because the text is untrusted.</summary>
    private static string GetText(JsonElement json, string name) =>
        json.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? TerminalText.Escape(value.ToString()) : "";

    private static string GetTextOrUnknown(JsonElement json, string name) =>
        GetText(json, name) is { Length: > 0 } text ? text : BuildInfo.Unknown;

    // Commit hashes are shortened to 12 digits, as Git does in large repositories.
    private static string FormatCommit(JsonElement json) => GetTextOrUnknown(json, "commit") is { Length: > 12 } hash ? hash[..12] : GetTextOrUnknown(json, "commit");

    private static string FormatClockSkew(JsonElement status) =>
        status.TryGetProperty("clock", out var clock) && FormatDecimal(clock, "skew_seconds") is { Length: > 0 } skew
            ? skew + " s"
            : BuildInfo.Unknown;

    private static int GetArrayLength(JsonElement json, string name) => json.GetProperty(name) is { ValueKind: JsonValueKind.Array } list ? list.GetArrayLength() : 0;

    private static string FormatNames(JsonElement json, string name) =>
        string.Join(", ", json.GetProperty(name).EnumerateArray().Select(node => node.GetString())) is { Length: > 0 } names
            ? names
            : "none";

    private static string FormatPercent(JsonElement json, string name) =>
        json.GetProperty(name).GetDouble().ToString("0.00%", CultureInfo.InvariantCulture);

    private static string FormatSeconds(JsonElement json, string name) =>
        json.GetProperty(name).GetDouble().ToString("0 's'", CultureInfo.InvariantCulture);

    private static string FormatDecimal(JsonElement json, string name) =>
        json.GetProperty(name) is { ValueKind: JsonValueKind.Number } number ? number.GetDouble().ToString("0.00", CultureInfo.InvariantCulture) : "";

    private static void WriteUnresponsive(JsonElement response, string subject, TextWriter output)
    {
        if (response.TryGetProperty("unresponsive", out var nodes))
        {
            output.WriteLine(
                $"{string.Join(", ", nodes.EnumerateArray())} did not respond, so {subject} may be missing.");
        }
    }
}
