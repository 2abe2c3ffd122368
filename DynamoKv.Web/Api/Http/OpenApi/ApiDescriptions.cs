namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>Markdown for the OpenAPI document: the rules that apply to the whole API or to one of its areas.</summary>
internal static class ApiDescriptions
{
    public const string General = """
        ## Request headers

        - `Content-Encoding`: `gzip`, `deflate` and `br` bodies are decompressed. Other encodings return 415 with an
        `Accept-Encoding` header. A body that expands beyond its limit returns 413.
        - `Content-Encoding` on Riak objects: Stored and returned unchanged (`content_encoding` in JSON).
        - `Content-Type`: JSON, YAML and NDJSON are decoded with the specified `charset`. An unknown charset returns
        415.
        - `Content-Range`: Partial writes are not supported and return 400.
        - `Prefer`: `return=minimal` requests a short response to a get, put or delete.
        - `Transfer-Encoding`: Anything except `chunked` returns 501.
        - `X-Dynamo-Details`: `true` adds operation details to the response.
        - `X-Dynamo-Short-Pages`: `true` bounds the work for a page of keys, which can then be short or empty.
        - `X-Dynamo-Large-Pages`: `true` raises the size of a page of keys to 5,000.

        ## Text encodings

        JSON bodies, batches, imports, scenarios, lessons, settings, secrets and token files can be UTF-8, with an
        optional byte order mark (BOM), or UTF-16 or UTF-32 with a BOM. Other input is rejected with the position of
        the first invalid byte. Raw values are stored unchanged.

        - Lines can end in LF, CRLF or CR. In NDJSON, use the same line ending throughout. Blank lines and trailing
        spaces are ignored.
        - A secret file's BOM and final newline are not part of the secret.
        - Duplicate JSON fields are rejected, as are typographic quotes and no-break spaces in JSON or YAML syntax.
        - An unknown or repeated query parameter returns 400, except on Riak routes, `/metrics` and `/ws`. `/ws`
        rejects only `run`, `key`, `prefix`, `via` and `cursor`.
        - Query parameter names, `true` and `false` are case-insensitive in URLs. JSON field names are case-sensitive.

        ## Stream events (WebSocket)

        `/ws` streams JSON frames and expects no input. With authentication enabled, the endpoint requires the
        `read` scope or a signed-in browser.

        - `ring_state`: Initial ring, node, storage and replication state.
        - `heartbeat`: Node, storage and replication state, every two seconds.
        - `operation`: A completed operation: `key`, `value` (truncated), `result`, `latency_ms`.
        - `conflict`: A read that found siblings: the key and the number of siblings.
        - `fault`, `membership`: A description of the event.
        - `gap`: Events were skipped, for the reason in `description`. `node_id` is the member whose events are
        missing, or null if it is unknown. The frame repeats with each heartbeat while a member's events do not arrive.

        A client that stays 1,000 frames behind for a second is disconnected with code 1008. `/api/v1/events` has the
        most recent events. A server that stops closes the connection with code 1001.
        """;

    public const string Data = """
        Read, write, delete and list keys, individually or in batches. A delete accepts a context in
        `X-Dynamo-Context` or as `{"context": "..."}`.

        ### Quorums and timeouts

        Quorums default to the cluster's settings, and the timeout defaults to 1,000 ms. A request that is still
        waiting for its quorum at the timeout returns 504. If a quorum becomes impossible earlier, it returns 503. A
        node that forwards a request waits 250 ms longer than the coordinator, so your HTTP client's own timeout
        must be longer still. In the simulator, a scenario can change the default with `cluster.timeout`.

        ### Preconditions

        - Separate multiple tags with commas. Quotes are optional. A `W/` prefix, which a proxy may add, is ignored.
        - All three HTTP date formats work, with one-second resolution. A date is ignored if it is invalid or the
        corresponding tag header is present. Simulated time starts in 1970.
        - A write with `If-Unmodified-Since` returns 400 unless it also has a context, an `If-Match` tag or
        `If-None-Match: *`.
        - Reads return 300 and 404 regardless of preconditions.
        - A read also returns 412 if `If-Unmodified-Since` fails.
        - A 412 response has no context and no ETag. Read the key to get them.
        - Malformed tag lists, and conditional writes to routes that do not support them, return 400.

        ### Batch responses

        A 300 line has `siblings` instead of `value`. An unparsable line returns only `status` and `error`. A
        truncated or undecodable body produces a final error line. Without a quorum, the remaining lines fail
        immediately. They also fail during a shutdown, which closes the connection after 1.5 seconds.

        ### Batch limits

        - Read the whole response, because processing advances only as you read.
        - A client that reads while sending, such as curl, can send any number of lines. Python's `requests` and
        `urllib` and .NET's `HttpClient` send the whole body before reading the response. The server buffers these,
        up to a [limit](../help/manual/reference/limits.html), in a node's data folder or the simulator's temporary
        folder.
        - If the request has a `Content-Length`, the response starts when the whole request has arrived, as nginx
        requires. The same buffer holds the lines that are waiting. The response starts earlier if the buffer is
        full, or if the client pauses for 1 second after a line or 30 seconds within a line. With chunked encoding,
        the response starts immediately.
        - An idle batch ends with a 408 line. Lines beyond a node's limit wait, and their timeouts start when
        processing does.

        ### Special keys

        Most clients remove the two keys `.` and `..` from a path even when they are encoded. Use `curl
        --path-as-is`, .NET's `UriCreationOptions.DangerousDisablePathAndQueryCanonicalization`, or a batch. Keys
        containing U+0000 require a batch, because `%00` in a path returns an empty 400 response.

        In the web pages, open these two keys at `/keys/named?key=.` and `/keys/named?key=..`. The pages spell out
        unusual whitespace and control characters, as in `list‹space›`.

        ### Operation details

        A consistency checker can send `X-Dynamo-Details: true` with a read, write or delete of
        `/api/v1/data/{key}`. That header returns a JSON object, unless the request was rejected before it became an
        operation, or is a read that returns 412.

        - `operation`: The operation's ID in the event log.
        - `coordinator`: The node that coordinated the operation.
        - `result`: `ok`, `nothing_to_delete`, `rejected`, `failed` or `unknown`.
        - `context`: The context, if the operation returned one.
        - `written`: After a successful write, the dot (unique ID) of the new version.
        - `values`, `tombstones`: After a successful read, the dots of the live siblings, and of the deleted or
        expired siblings.
        """;

    public const string Backup = """
        Export and import live data, and back up a node.

        If too many members fail midway, the export returns 504 or ends with an `{"error": ...}` line and an aborted
        connection. `restore` rejects such a file. Siblings totaling more than 2 MiB are exported as base64.

        An import accepts exported lines or lines such as `{"key": "cart", "value": "milk"}`. Keys are written in
        parallel, and each key's lines in order. The response is 200 even if lines fail. The body lists the first
        1,000 failures, then a summary with `done` (true if nothing failed), `imported`, `failed` and
        `errors_left_out`. If the node stops midway, the response is 503 or 504 and reports the line reached. After
        any failure, send the file again.
        """;

    public const string Faults = """
        Inject and heal faults, such as network partitions.

        In a simulation, if a heal restarts a node, the run advances until that node is up, even if the run is
        paused. The other nodes still need time to notice. To heal fault `x` on node B only, use the ID `x/B`
        (`x%2FB` in a path), `crash-B` or `pause-B`. A fault that would affect nothing returns 409, and an unknown
        keyword returns 400.
        """;

    public const string Runs = """
        Start, control, compare and export simulated runs.

        Once a run has skipped time, its responses report the total since the server started in the
        `X-Dynamo-Skipped-Seconds` header, and `GET /api/v1/runs/main` reports it as `skipped_seconds`.

        Add `?clock=real_time`, or `"clock": "real_time"` in the body, to give a new run the same clock as `main`.
        Forks and reopened runs do not inherit this option.
        """;

    public const string Experiments = """
        Run parameter sweeps and reproduce published results in the simulator.

        CSV files from the API, `run --out` and `experiment --out` have LF line endings and no byte order mark.
        Downloads from web pages have a byte order mark and CRLF line endings (LF for experiments). Numbers use a
        decimal point and no thousands separators. To prevent formula injection, text starting with `=`, `+`, `-`,
        `@`, a tab or a carriage return is prefixed with an apostrophe.
        """;
}
