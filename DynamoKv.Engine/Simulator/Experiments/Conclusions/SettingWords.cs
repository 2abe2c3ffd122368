namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Names the values of a scenario field in forms and tables. Values are YAML text.</summary>
/// <param name="Phrase">The template for a value after "with" in a sentence, such as "a timeout of {0}".</param>
/// <param name="Name">The template for the name of a row or a line.</param>
internal sealed record SettingWords(string Phrase, Func<string, string> Format, string Name = "{0}")
{
    // A fault's fields are listed without its ID, and a switch without ".enabled".
    private static readonly Dictionary<string, SettingWords> Known = new(StringComparer.OrdinalIgnoreCase)
    {
        ["until"] = Amount("a run of {0}"),
        ["cluster.nodes"] = Named("{0} nodes", ValueWords.FormatNodeCount),
        ["cluster.racks"] = new("{0}", ValueWords.FormatRacks),
        ["cluster.profile"] = Choice("the protocol {0}", ("plain", "as in the paper"), ("production", "as real nodes")),
        ["cluster.quorum.n"] = Named("N = {0}"),
        ["cluster.quorum.r"] = Named("R = {0}"),
        ["cluster.quorum.w"] = Named("W = {0}"),
        ["cluster.quorum.sloppy"] = Choice("{0} quorums", ("false", "strict"), ("true", "sloppy")),
        ["cluster.service.time"] = Choice("{0} per request", ("", "unlimited")),
        ["cluster.service.background"] = Amount("{0} per row"),
        ["cluster.hints"] = Switch("hinted handoff {0}"),
        ["cluster.hints.window"] = new("a hint window of {0}", ValueWords.FormatCount, "{0} at once"),
        ["cluster.read_repair"] = Choice("read repair {0}", ("async", "asynchronous"), ("sync", "synchronous")),
        ["cluster.anti_entropy"] = Switch("anti-entropy {0}"),
        ["cluster.versions.mode"] = Choice(
            "{0}", ("last_write_wins", "timestamps"), ("dotted", "dotted vectors"), ("vector_clock", "vector clocks")),
        ["cluster.hedge_after"] = new("{0}", value => DescribeHedge(value).Name)
        {
            FormatInPhrase = value => DescribeHedge(value).Phrase,
        },
        ["cluster.timeout"] = Amount("a timeout of {0}"),
        ["cluster.transfers.keys_per_second"] =
            new("{0}", value => value.Length == 0 ? "unlimited" : $"{ValueWords.FormatCount(value)} keys/s"),
        ["cluster.ring.tokens"] = Named("{0} tokens"),
        ["cluster.ring.strategy"] = Named("strategy {0}"),
        ["cluster.buffered_writes"] = Switch("buffered writes {0}"),
        ["cluster.admission"] = Switch("admission control {0}"),
        ["network.latency"] = new("a latency of {0}", ValueWords.FormatNetwork),
        ["network.bandwidth"] = new("a bandwidth of {0}", ValueWords.FormatByteRate),
        ["cluster.recovery_rate"] = new("recovery {0}", ValueWords.FormatByteRate)
        {
            FormatInPhrase = value => ByteRateText.TryParse(value, out _) ? $"limited to {ValueWords.FormatByteRate(value)}" : "unlimited",
        },
        ["workload.put.value_bytes"] = new("values of {0}", ValueWords.FormatByteSize),
        ["faults.link.bandwidth"] = new("a bandwidth of {0}", ValueWords.FormatByteRate),
        ["network.loss"] = Named("{0} loss", ValueWords.FormatPercent),
        ["workload.rate.open"] = new("a load of {0}", ValueWords.FormatRate),
        ["workload.mix"] = new("{0}", ValueWords.FormatMix),
        ["workload.keys.count"] = Named("{0} keys"),
        ["workload.keys.pick"] = new("{0} key popularity", ValueWords.FormatPopularity),
        ["workload.retry.max"] = Named("{0} retries"),
        ["workload.retry.timeout"] = Choice("a client timeout of {0}", ("", "none")),
        ["target.success"] = new("a target of {0}", value => value.Length == 0 ? "any" : ValueWords.FormatPercent(value)),
        ["target.p99"] = Choice("a target of {0}", ("", "any")),
        ["workload.retry.budget"] = new("{0} for retries", value => $"{ValueWords.FormatPercent(value)} budget"),
        ["workload.retry.policy"] =
            Choice("retries {0}", ("dotnet_client", "as the .NET client"), ("timeouts", "on every timeout")),
        ["workload.retry.instances"] = Named("{0} client instances"),
        ["workload.coordination"] =
            Choice("{0} coordination", ("server_driven", "server-driven"), ("client_driven", "client-driven")),
        ["faults.for"] = Amount("a duration of {0}"),
        ["faults.in_turn"] = Amount("{0} between nodes"),
        ["faults.crash.lose"] = Choice("the loss of {0}", ("unsynced", "unsynced writes"), ("disk", "the disk")),
        ["faults.slow.times"] = new("a slowdown of {0}", ValueWords.FormatCount, "{0}× slower"),
        ["faults.slow.by"] = Amount("a delay of {0}"),
        ["faults.link.delay"] = Amount("a delay of {0}"),
        ["faults.link.loss"] = Named("{0} loss", ValueWords.FormatPercent),
        ["faults.clock.offset"] = Amount("an offset of {0}"),
    };

    /// <summary>The name of a known field in lower case, such as "write quorum".</summary>
    public string? Heading { get; private init; }

    /// <summary>The field as the scenario writes it, if there are no words for it. Otherwise null.</summary>
    public string? Label { get; init; }

    /// <summary>Formats a value for a sentence, if its name is too terse for one.</summary>
    private Func<string, string>? FormatInPhrase { get; init; }

    /// <summary>Returns the words for a field. An unknown field is named as it is written.</summary>
    /// <param name="label">The name of the path among the sweep's other paths.</param>
    public static SettingWords Find(string path, string? label = null)
    {
        label ??= path;
        return Known.GetValueOrDefault(Generalize(path)) is { } known
            ? known with { Heading = SettingHeadings.Find(path) ?? label }
            : Named($"{label} = {{0}}", IsNodeField(path) ? value => value : FormatUnknown) with { Label = label };
    }

    /// <summary>Removes the ID from the path of a fault's field, and ".enabled" from the path of a switch.</summary>
    public static string Generalize(string path) => path.ToLowerInvariant().Split('.') switch
    {
        ["faults", _, .. var field] => $"faults.{string.Join('.', field)}",
        [.. var feature, "enabled"] => string.Join('.', feature),
        var parts => string.Join('.', parts),
    };

    public string GetName(string value) => ValueWords.Capitalize(Fill(Name, Format(value)));

    /// <summary>Names a value under the field's heading. A quorum keeps its letter, and a factor its sign.</summary>
    public string GetShortName(string value) => this switch
    {
        { Label: not null } => Format(value),
        { Name: "N = {0}" or "R = {0}" or "W = {0}" or "{0}× slower" } => GetName(value),
        _ => ValueWords.Capitalize(Format(value)),
    };

    /// <summary>Names a value inside a sentence, such as "a timeout of 5 ms".</summary>
    public string GetPhrase(string value)
    {
        // A comma inside a value, as in "5 ms, variable", would read as part of the sentence.
        var text = (FormatInPhrase ?? Format)(value);
        return text.Split(", ") is [var amount, var kind] && text[0] is not ('[' or '{')
            ? Fill(Phrase, $"{amount} ({kind})")
            : Fill(Phrase, text);
    }

    private static string Fill(string template, string text) => (template, text) switch
    {
        ("the protocol {0}", "as in the paper") => "the paper's protocol",
        ("the protocol {0}", "as real nodes") => "the real nodes' protocol",
        ("{0} for retries", _) => text.Replace("budget", "retry budget", StringComparison.Ordinal),
        ("a bandwidth of {0}", "unlimited") => "unlimited bandwidth",
        ("{0} retries", "1") => "1 retry",
        ("{0} keys" or "{0} tokens" or "{0} nodes" or "{0} client instances", "1") => $"1{template[3..^1]}",
        _ => template.Replace("{0}", text, StringComparison.Ordinal),
    };

    private static (string Name, string Phrase) DescribeHedge(string value) => value.ToLowerInvariant() switch
    {
        "0" or "0ms" or "0s" => ("all N", "all N asked"),
        "never" => ("only R", "only R asked"),
        _ => ($"hedge {ValueWords.SpaceUnit(value)}", $"hedging after {ValueWords.SpaceUnit(value)}"),
    };

    private static string FormatUnknown(string value) => value.StartsWith("{ dist:", StringComparison.Ordinal)
        ? ValueWords.FormatDistribution(value)
        : ValueWords.SpaceUnit(value);

    private static bool IsNodeField(string path) => path.Split('.')[^1] is "node" or "from" or "to";

    private static SettingWords Named(string template, Func<string, string>? format = null) =>
        new(template, format ?? ValueWords.FormatCount, template);

    private static SettingWords Amount(string phrase) => new(phrase, ValueWords.FormatDistribution);

    private static SettingWords Switch(string phrase) => Choice(phrase, ("false", "off"), ("true", "on"));

    private static SettingWords Choice(string phrase, params (string Value, string Text)[] options) => new(
        phrase, value => Array.Find(options, one => one.Value == value).Text ?? ValueWords.FormatDistribution(value));
}
