using System.Text.Json;

namespace DynamoKv.Client.Retries;

/// <summary>Runs one update, and repeats it after an unknown outcome if the change is idempotent.</summary>
internal sealed class KeyUpdater(
    DynamoKvClient client,
    BackoffPolicy policy,
    string key,
    Func<BinaryData?, BinaryData> change,
    Func<IReadOnlyList<BinaryData>, BinaryData> merge,
    UpdateOptions? options)
{
    public static InvalidOperationException CreateNullChangeError() =>
        new("The change function returned null. To delete, use DeleteAsync.");

    public static InvalidOperationException CreateNullMergeError() =>
        new("The merge function returned null. It must return a value.");

    public async Task<WriteResponse> RunAsync(CancellationToken cancellationToken)
    {
        using var activity = ClientTracing.Start("update");
        try
        {
            var response = await ReadAndWriteAsync(cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
            if (response.Outcome == WriteOutcome.Unknown && options is { IsIdempotent: true })
            {
                response = await RepeatAsync(response, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
            }

            ClientTracing.RecordUnknownOutcome(activity, response.Cause);
            return response;
        }
        catch (Exception error) when (activity is not null)
        {
            ClientTracing.RecordError(activity, error);
            throw;
        }
    }

    // The first write may have been applied, so only a success can replace its unknown outcome. A later error or
    // failed condition describes only the later write.
    private async Task<WriteResponse> RepeatAsync(WriteResponse unknown, CancellationToken cancellationToken)
    {
        for (var attempts = 1; attempts < policy.MaxAttempts; attempts++)
        {
            var required = unknown.Cause?.RetryAfter is { Ticks: > 0 } wait ? wait : TimeSpan.Zero;
            if (required > policy.MaxDelay || !policy.Budget.TrySpend())
            {
                break;
            }

            await policy.WaitAsync(policy.NextDelay(attempts - 1, required), cancellationToken)
                .ConfigureAwait(ISimulationContext.IsActive);
            WriteResponse response;
            try
            {
                response = await ReadAndWriteAsync(cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
            }
            catch (Exception error) when (error is DynamoKvException or JsonException)
            {
                break;
            }

            if (response.Outcome != WriteOutcome.Unknown)
            {
                return response.Outcome == WriteOutcome.Applied ? response : unknown;
            }

            unknown = response;
        }

        return unknown;
    }

    // Concurrent updates can reach the sibling limit. The next read merges those siblings, so a retry makes progress.
    private async Task<WriteResponse> ReadAndWriteAsync(CancellationToken cancellationToken)
    {
        for (var attempts = 1; ; attempts++)
        {
            try
            {
                return await AttemptAsync(cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
            }
            catch (DynamoKvException error)
                when (error.Error == DynamoKvError.TooManySiblings && attempts < policy.MaxAttempts)
            {
                await policy.WaitAsync(policy.NextDelay(attempts - 1, TimeSpan.Zero), cancellationToken)
                    .ConfigureAwait(ISimulationContext.IsActive);
            }
        }
    }

    private WriteOptions? GetWriteOptions(GetResult read) => options is null or { KeepTimeToLive: true } && read.Exists
        ? (options?.Write ?? new()) with
        {
            TimeToLive = null,
            ExpiresAt = read.Siblings.MaxBy(sibling => sibling.ExpiresAt ?? DateTimeOffset.MaxValue)!.ExpiresAt,
        }
        : options?.Write;

    private async Task<WriteResponse> AttemptAsync(CancellationToken cancellationToken)
    {
        var read = await client.GetAsync(key, options?.Read, cancellationToken)
            .ConfigureAwait(ISimulationContext.IsActive);
        options?.OnRead?.Invoke(read);
        var current = read.Resolve(siblings => merge(siblings) ?? throw CreateNullMergeError());
        var changed = change(current) ?? throw CreateNullChangeError();
        return await client.WriteAsync(read.Context, changed, GetWriteOptions(read), cancellationToken)
            .ConfigureAwait(ISimulationContext.IsActive);
    }
}
