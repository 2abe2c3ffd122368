using System.Text.Json;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>The fields of a batch line or an error body that the ledger needs.</summary>
internal sealed record LedgerLine(string? Key, int Status, string? Applied, string? Value)
{
    /// <summary>True if the node promises that the write was not applied and never will be.</summary>
    public bool IsRefusal => this is { Status: 503, Applied: "no" };

    public static List<LedgerLine> ParseAll(ReadOnlySpan<byte> body)
    {
        var lines = new List<LedgerLine>();
        foreach (var range in body.Split((byte)'\n'))
        {
            if (!body[range].IsEmpty)
            {
                lines.Add(JsonSerializer.Deserialize<LedgerLine>(body[range], JsonSerializerOptions.Web)!);
            }
        }

        return lines;
    }
}
