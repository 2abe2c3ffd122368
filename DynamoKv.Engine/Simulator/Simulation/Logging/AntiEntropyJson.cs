namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes anti-entropy events and messages (Dynamo paper, section 4.7) as canonical JSON.</summary>
internal static class AntiEntropyJson
{
    public static JsonLineWriter Write(JsonLineWriter json, TraceEvent.OfAntiEntropy traceEvent) => traceEvent switch
    {
        TraceEvent.TreesBuilding building => json.WriteNumber("ranges", building.Ranges),
        TraceEvent.TreesReady ready => json
            .WriteNumber("ranges", ready.Ranges)
            .WriteNumber("keys", ready.Keys)
            .WriteNumber("rows", ready.Rows),
        TraceEvent.ExchangeStarted started => json
            .WriteExchange(started.Exchange, started.Peer.Value)
            .WriteNumber("ranges", started.Ranges)
            .WriteNumber("keys", started.Keys)
            .WriteBoolean("byHand", started.IsByHand)
            .WriteBoolean("dryRun", started.IsDryRun),
        TraceEvent.BucketsDiffer differ => json
            .WriteExchange(differ.Exchange, differ.Peer.Value)
            .WriteNumber("buckets", differ.Buckets)
            .WriteNumber("hashes", differ.Hashes),
        TraceEvent.KeyDiffers differs => json
            .WriteExchange(differs.Exchange, differs.Peer.Value)
            .WriteString("key", differs.Key.Text)
            .WriteString("difference", differs.Difference.ToString()),
        TraceEvent.ExchangeEnded ended => json
            .WriteExchange(ended.Exchange, ended.Peer.Value)
            .WriteBoolean("dryRun", ended.IsDryRun)
            .WriteCounts(ended.Counts)
            .WriteNumber("fullCopyKeys", ended.FullCopyKeys)
            .WriteNumber("fullCopyBytes", ended.FullCopyBytes),
        TraceEvent.ExchangeAbandoned abandoned => json
            .WriteExchange(abandoned.Exchange, abandoned.Peer.Value)
            .WriteString("reason", abandoned.Reason.ToString())
            .WriteCounts(abandoned.Counts),
        TraceEvent.AntiEntropyPaused or TraceEvent.AntiEntropyResumed => json,
    };

    public static void Write(JsonLineWriter json, Message.OfAntiEntropy message)
    {
        json.WriteString("exchange", message.Exchange.ToString());
        json.WriteNumber("step", message.Step);
        switch (message)
        {
            case Message.CompareHashes compare:
                json.WriteNumber("epoch", compare.Terms.RingEpoch);
                Write(json, "hashes", compare.Nodes, node => $"{FormatAddress(node.Address)}={FormatHash(node.Hash)}");
                break;
            case Message.HashesCompared compared:
                Write(json, "differing", compared.Differing, one => $"{FormatAddress(one.Address)}>{FormatHash(one.Left)},{FormatHash(one.Right)}");
                break;
            case Message.ListKeys list:
                json.WriteNumber("epoch", list.Terms.RingEpoch);
                Write(json, "leaves", list.Leaves, FormatAddress);
                if (list.After is { } after)
                {
                    json.WriteString("after", after.Text);
                }

                break;
            case Message.KeysListed listed:
                Write(json, "keys", listed.Keys, one => $"{one.Key}={FormatHash(one.Digest)}");
                json.WriteNumber("complete", listed.CompleteLeaves);
                break;
            case Message.SwapVersions swap:
                json.WriteNumber("epoch", swap.Terms.RingEpoch);
                Write(json, "offered", swap.Offered);
                Write(json, "wanted", swap.Wanted, key => key.Text);
                break;
            case Message.VersionsSwapped swapped:
                Write(json, "rows", swapped.Rows);
                json.WriteNumber("merged", swapped.Merged);
                break;
            case Message.ExchangeRefused refused:
                json.WriteString("reason", refused.Reason.ToString());
                break;
            default:
                throw new InvalidOperationException($"The event log cannot serialize the type {message.GetType().Name}.");
        }
    }

    private static JsonLineWriter WriteExchange(this JsonLineWriter json, ExchangeId exchange, string peer)
    {
        json.WriteString("exchange", exchange.ToString());
        json.WriteString("peer", peer);
        return json;
    }

    private static JsonLineWriter WriteCounts(this JsonLineWriter json, ComparisonCounts counts)
    {
        json.WriteNumber("hashes", counts.Hashes);
        json.WriteNumber("bytes", counts.Bytes);
        json.WriteNumber("buckets", counts.Buckets);
        json.WriteNumber("missing", counts.Missing);
        json.WriteNumber("extra", counts.Extra);
        json.WriteNumber("mismatched", counts.Mismatched);
        json.WriteNumber("pulled", counts.Pulled);
        json.WriteNumber("pushed", counts.Pushed);
        return json;
    }

    private static void Write<T>(JsonLineWriter json, string name, ImmutableArray<T> values, Func<T, string> text)
    {
        json.WriteStartArray(name);
        foreach (var value in values)
        {
            json.WriteStringValue(text(value));
        }

        json.WriteEndArray();
    }

    private static void Write(JsonLineWriter json, string name, ImmutableArray<KeyVersions> rows)
    {
        json.WriteStartArray(name);
        foreach (var (key, versions) in rows)
        {
            json.WriteStartObject();
            json.WriteString("key", key.Text);
            json.WriteVersions(versions);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    /// <summary>Formats "12/5" for node 5 in the tree of shared range 12, or "top/1" for a top-level node.</summary>
    private static string FormatAddress(MerkleAddress address) => address.Range < 0
        ? string.Create(CultureInfo.InvariantCulture, $"top/{address.Node}")
        : string.Create(CultureInfo.InvariantCulture, $"{address.Range}/{address.Node}");

    private static string FormatHash(ulong hash) => hash.ToString("x16", CultureInfo.InvariantCulture);
}
