using System.Text.Json.Nodes;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>A node's response to a <see cref="LedgerClient"/>.</summary>
/// <param name="Status">The HTTP status, or 0 if no response arrived.</param>
/// <param name="Body">The JSON body, or null if there is none.</param>
public sealed record LedgerReply(int Status, JsonNode? Body)
{
    /// <summary>True if a read reached its quorum, whether or not it found the key.</summary>
    public bool IsRead => Status is 200 or 300 or 404;

    /// <summary>True if the node states that the write was not applied and never will be.</summary>
    public bool IsRefused => (string?)Body?["applied"] == "no";

    public string Error => (string?)Body?["error"] ?? "";

    public string? Context => (string?)Body?["context"];

    /// <summary>The siblings of a read that are neither deleted nor expired.</summary>
    public IEnumerable<string> Values => (Body?["siblings"]?.AsArray() ?? [])
        .Where(sibling => !(bool)sibling!["deleted"]!).Select(sibling => (string)sibling!["value"]!);

    /// <inheritdoc/>
    public override string ToString() => $"{Status} {Error}";
}
