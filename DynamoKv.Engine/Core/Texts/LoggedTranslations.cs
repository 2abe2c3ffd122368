namespace DynamoKv.Engine.Texts;

/// <summary>
/// The templates that <see cref="LoggedText"/> uses to reword logged messages. The first match wins. A template's
/// output must not match any template, because text can be translated more than once.
/// </summary>
internal static class LoggedTranslations
{
    private static readonly LoggedTemplate[] RequestRejections =
    [
        new("<node> belongs to no cluster yet: join it to one first, or ask a member.",
            "Node <node> is not a member of a cluster yet. Add it to a cluster, or send the request to a member."),
        new("<sender> took <node> for a replica of this key and their rings disagree: try again in a moment.",
            "Node <sender> forwarded the request to <node>, but the two nodes disagree about which nodes store this key. Try again in a moment."),
        new("The context covers writes that this cluster has not made, so it comes from another run or from before a reset: read the key and send the context that comes with it.",
            "The context refers to writes that this cluster never made, so it is from another run or from before a reset. Read the key again and use the context from that response."),
        new("The key has moved to other nodes since the request came, and this cluster keeps no hints: nothing was written, send it again.",
            "Nothing was written, because the key moved to other nodes after the request arrived and hinted handoff is disabled. Retry the request."),
        new("The request asks for a sloppy quorum, and this cluster keeps no hints: leave it out.",
            "A sloppy quorum requires hinted handoff, which is disabled in this cluster. Send the request without the 'sloppy' option."),
        new("The request asks <count> replicas, and this cluster keeps <n> of a key: ask at most as many.",
            "The request specifies <count> replicas, but the replication factor (N) is <n>. Specify at most <n>."),
        new("The timeout is <time> ms: choose one above 0 and up to <max> ms.",
            "The timeout must be greater than 0 and at most <max> ms, but it is <time> ms."),
        new("<option> is <value>: use <min> to <max>.",
            "The value of '<option>' must be between <min> and <max>, but it is <value>."),
    ];

    private static readonly LoggedTemplate[] CrashAndDiskErrors =
    [
        new("it was crashed", "the crash was injected as a fault"),
        new("The disk of <node> failed to commit.", "The disk on node <node> failed to commit a write."),
        new("The disk of <node> is full: '<key...>' was not written.",
            "The disk on node <node> is full, so key '<key>' was not written."),
        new("The disk of <node> is full: the hint of '<key...>' for <target> was not written.",
            "The disk on node <node> is full, so a hint for node <target> (key '<key>') was not written."),
        new("The disk of <node> is full: the note '<name...>' was not written.",
            "The disk on node <node> is full, so the metadata record '<name>' was not written."),
    ];

    // Descriptions of injected faults. Details follow a colon, so that a short label can omit them.
    private static readonly LoggedTemplate[] FaultDescriptions =
    [
        new("a partition between <groups...>", "a network partition between <groups>"),
        new("a cut: <cuts...>", "a one-way network cut: <cuts>"),
        new("a cut: <receivers...> can't hear <senders...>",
            "a one-way network cut: <senders> cannot send to <receivers>"),
        new("a partition in one direction: <cuts...>", "a one-way network partition: <cuts>"),
        new("a ring of majorities: <cuts...>", "a network partition into overlapping majorities: <cuts>"),
        new("a bad link from <from> to <to>: <effects...>", "a degraded link from <from> to <to> (<effects>)"),
        new("a wrong clock at <node>: <offset>", "a skewed clock on <node>: offset <offset>"),
        new("a wrong clock at <node>: <offset> and <drift> ppm",
            "a skewed clock on <node>: offset <offset>, drift <drift> ppm"),
        new("a slow node <node>: <delay...> more a request",
            "a slowdown of node <node>: each request is delayed by <delay>"),
        new("a slow disk at <node>: <delay...> more a commit",
            "a slow disk on <node>: each commit is delayed by <delay>"),
        new("a full disk at <node>", "a full disk on <node>"),
        new("a failing disk at <node>: the next commit fails", "a failing disk on <node>: the next commit will fail"),
        new("<name...>: <cuts...>", "<name>: <cuts>"),
    ];

    private static readonly LoggedTemplate[] ActionRejections =
    [
        new("Nobody is '<selector...>'.", "No node matches '<selector>'."),
        new("There is no node '<node>' in this cluster: it has <nodes...>.",
            "Unknown node '<node>'. The nodes in this cluster are <nodes>."),
        new("There is a node <node> already: choose another name.",
            "A node named <node> already exists. Choose a different name."),
        new("No other member is up: restart one first.", "No other cluster member is up. Restart a member first."),
        new("<node> is down: it can't crash.", "Cannot crash node <node> because it is already down."),
        new("<node> is down: it can't be paused.", "Cannot pause node <node> because it is down."),
        new("<node> is down: send the request to a node that is up.",
            "Node <node> is down. Send the request to a node that is up."),
        new("<node> is down: send the command to a node that is up.",
            "Node <node> is down. Send the command to a node that is up."),
        new("<node> is up already: it can't be restarted.", "Cannot restart node <node> because it is already up."),
        new("<node> is paused already.", "Node <node> is already paused."),
        new("<node> is not paused: it can't be resumed.", "Cannot resume node <node> because it is not paused."),
        new("<node> has no whole row of '<key...>' on its disk: there is no bit to flip.",
            "Cannot flip a bit because node <node> has no intact row for key '<key>' on its disk."),
        new("No fault '<fault...>' is in force: there is nothing to heal.",
            "Cannot heal fault '<fault>' because it is not active."),
        new("A fault '<fault...>' is in force already: heal it first or choose another name.",
            "A fault named '<fault>' is already active. Heal it first, or choose a different name."),
        new("A fault needs a name of 1 to <max> characters.", "A fault name must be 1 to <max> characters long."),
        new("A crash can't lose '<loss>'.",
            "'<loss>' is not a valid 'lose' value for a crash. Use memory, unsynced or disk."),
        new("A group of a partition is empty: name at least one node in each.",
            "Each group in a network partition must contain at least one node."),
        new("<node> stands twice in the partition: a node belongs to one group at most.",
            "Node <node> is listed twice in the network partition. A node can belong to only one group."),
        new("The cut names no node: name at least one.", "A network cut must specify at least one node."),
        new("The cut names nobody who can't hear <node>: name at least one node.",
            "The network cut from node <node> has no destination. Specify at least one node in 'to'."),
        new("<node> can't be cut off from itself.", "Node <node> cannot be cut off from itself."),
        new("The fault cuts nothing: there are too few nodes.",
            "The fault would not cut any links because the cluster has too few nodes."),
        new("A cut of the fault names nobody.",
            "Each network cut must have at least one node in 'from' and one in 'to'."),
        new("<node> has no link to itself.", "A link must connect two different nodes, but both ends are <node>."),
        new("The <field> is <value>: give a share between 0 and 1.",
            "The value of '<field>' must be between 0 and 1, but it is <value>."),
        new("The drift is <drift> ppm: give less than a million.",
            "The clock drift must be less than 1,000,000 ppm in either direction, but it is <drift> ppm."),
        new("The delay is missing: name a distribution.", "The fault does not specify a delay. Specify the delay as a latency distribution."),
        new("The delay is nothing: give how much later the message is to arrive.",
            "The message delay must be greater than zero."),
        new("Message #<number> is not under way now: it has arrived, was lost, or was never sent.",
            "Message #<number> is not in flight. It was already delivered, was dropped, or was never sent."),
        new("The operation <operation> is not named after <node>, where it enters.",
            "Operation ID <operation> must start with <node>, the name of the node that receives the request."),
        new("The simulator does not know the action <type>.", "The simulator does not support the action type <type>."),
        new("The simulator does not know the fault <type>.", "The simulator does not support the fault type <type>."),
    ];

    private static readonly LoggedTemplate[] TransferReasons =
    [
        new("N, R and W become <n>, <r> and <w>", "N, R and W are changing to <n>, <r> and <w>"),
        new("the tokens are dealt anew", "tokens are being reassigned"),
        new("<changes...>", "<changes>"),
    ];

    // The following templates are used by TranslatePlaceholder to translate placeholder values.
    private static readonly LoggedTemplate ConstantDelay = new("{ dist: constant, value: <time> }", "<time>");

    private static readonly LoggedTemplate LinkEffects =
        new("delay <delay...>, loss <loss>, duplicates <duplicates>", "<delay><loss><duplicates>");

    private static readonly LoggedTemplate[] NetworkCuts =
        [new("<receivers...> can't hear <senders...>", "<senders> cannot send to <receivers>")];

    private static readonly LoggedTemplate[] MembershipChanges =
        [new("<node> joins", "<node> is joining"), new("<node> leaves", "<node> is leaving")];

    /// <summary>All templates, in the order in which they are tried.</summary>
    public static ImmutableArray<LoggedTemplate> All { get; } = [.. RequestRejections, .. CrashAndDiskErrors, .. FaultDescriptions, .. ActionRejections, .. TransferReasons];

    /// <summary>
    /// Translates the value of a placeholder that contains generated text, or returns null if the value does not have
    /// the expected form. All other values, such as keys and node names, are returned unchanged.
    /// </summary>
    public static string? TranslatePlaceholder(string placeholder, string value) => placeholder switch
    {
        "cuts" => TranslateList(value, "; ", NetworkCuts),
        "changes" => TranslateList(value, ", ", MembershipChanges),
        "effects" => TranslateLinkEffects(value),
        "delay" => ConstantDelay.Translate(value) ?? value,
        "from" or "to" => value == "anyone" ? "any node" : value,
        _ => value,
    };

    private static string? TranslateLinkEffects(string effects) => LinkEffects.Translate(effects, FormatLinkEffect) switch
    {
        "" => "no effect",
        var list => list?.TrimEnd(',', ' '),
    };

    /// <summary>Returns a list item such as "100 ms extra delay, ", or empty text if the value has no effect.</summary>
    private static string? FormatLinkEffect(string name, string value) => name == "delay"
        ? ConstantDelay.Translate(value) switch
        {
            null => $"extra delay {value}, ",
            "0ms" => "",
            var time => $"{time.Insert(time.TrimEnd('m', 's').Length, " ")} extra delay, ",
        }
        : !double.TryParse(value, CultureInfo.InvariantCulture, out var share) ? null
        : share == 0 ? ""
        : FormattableString.Invariant($"{share:0.##%} {(name == "loss" ? "message loss" : "duplicate messages")}, ");

    private static string? TranslateList(string list, string separator, LoggedTemplate[] templates)
    {
        string?[] items = [.. list.Split(separator).Select(item => LoggedTemplate.TranslateFirst(templates, item, RequireNodeList))];
        return items.Any(item => item is null) ? null : string.Join(separator, items);
    }

    // List templates contain little literal text, so without this check they would match unrelated messages.
    private static string? RequireNodeList(string placeholder, string value) =>
        value.Split(", ").All(name => name.Length > 0 && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-'))
            ? value
            : null;
}
