namespace DynamoKv.Client.Retries;

/// <summary>Checks a client's options, and copies them so that later changes have no effect.</summary>
internal static class ClientSettingsValidator
{
    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(1);

    public static DynamoKvClientOptions ValidateAndCopy(DynamoKvClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        if ((FindNodeProblem(options.Nodes) ?? FindSettingProblem(options)) is { } problem)
        {
            throw new ArgumentException(problem, nameof(options));
        }

        var copy = new DynamoKvClientOptions
        {
            Token = options.Token,
            ConnectTimeout = LimitConnectTimeout(options.ConnectTimeout, options.AttemptTimeout),
            AttemptTimeout = options.AttemptTimeout,
            MaxCacheBytes = options.MaxCacheBytes,
            SerializerOptions = options.SerializerOptions,
            TimeProvider = options.TimeProvider,
            Retry =
            {
                MaxAttempts = options.Retry.MaxAttempts,
                InitialDelay = options.Retry.InitialDelay,
                MaxDelay = options.Retry.MaxDelay,
                Budget = options.Retry.Budget,
            },
        };
        copy.TrustedRoots.AddRange(options.TrustedRoots);
        foreach (var node in options.Nodes.Distinct())
        {
            copy.Nodes.Add(node);
        }

        return copy;
    }

    // If the attempt timed out first, a write that was never sent would have an unknown outcome and not fail over.
    private static TimeSpan LimitConnectTimeout(TimeSpan connect, TimeSpan attempt) =>
        attempt != Timeout.InfiniteTimeSpan && (connect == Timeout.InfiniteTimeSpan || connect >= attempt)
            ? attempt / 2
            : connect;

    private static string? FindNodeProblem(IList<Uri> nodes) => nodes.Count == 0
        ? "No node address was specified. Add at least one to Nodes, such as http://localhost:8080."
        : nodes.Select(FindAddressProblem).FirstOrDefault(problem => problem is not null);

    // The messages omit the parts of an address that could contain a secret.
    private static string? FindAddressProblem(Uri? node, int index) => node switch
    {
        null => $"Node address {index + 1} is null.",
        { IsAbsoluteUri: false } or { Scheme: not ("http" or "https") } =>
            $"Node address {index + 1} must start with http:// or https://, as in http://localhost:8080.",
        { UserInfo.Length: > 0 } =>
            $"The address of {node.Authority} contains a user name or password. Remove it, and set Token instead.",
        { Query.Length: > 0 } or { Fragment.Length: > 0 } =>
            $"The address of {node.Authority} contains a query or fragment. Remove everything from '?' or '#' on.",
        _ => null,
    };

    private static string? FindSettingProblem(DynamoKvClientOptions options) => options switch
    {
        { Token: { } token } when string.IsNullOrWhiteSpace(token) =>
            "Token is empty. Set it to null if the cluster does not require a token.",
        { Token: { } token } when token.AsSpan().ContainsAnyExceptInRange(' ', '~') =>
            "Token must contain only printable ASCII characters. If it came from a file, remove the final newline.",
        { TimeProvider: null } => "TimeProvider is null. Use TimeProvider.System for the real clock.",
        { MaxCacheBytes: < 1 } => "MaxCacheBytes must be positive.",
        { Retry.MaxAttempts: < 1 } => "Retry.MaxAttempts must be at least 1. Set it to 1 to disable retries.",
        { Retry.Budget: < 0 } => "Retry.Budget must not be negative.",
        _ => FindTimeoutProblem(options.ConnectTimeout, nameof(options.ConnectTimeout))
            ?? FindTimeoutProblem(options.AttemptTimeout, nameof(options.AttemptTimeout))
            ?? FindDelayProblem(options.Retry.InitialDelay, "Retry.InitialDelay")
            ?? FindDelayProblem(options.Retry.MaxDelay, "Retry.MaxDelay"),
    };

    private static string? FindTimeoutProblem(TimeSpan value, string name) =>
        value == Timeout.InfiniteTimeSpan || (value >= TimeSpan.FromMilliseconds(1) && value <= MaxDuration)
            ? null
            : $"{name} must be between 1 ms and one day, or Timeout.InfiniteTimeSpan, but it is {value}.";

    private static string? FindDelayProblem(TimeSpan value, string name) =>
        value >= TimeSpan.Zero && value <= MaxDuration
            ? null
            : $"{name} must be between zero and one day, but it is {value}.";
}
